import type { NodeLoss, RunReply } from '@steward/contracts'
import { plansOf } from '../../../../testing/repairs.ts'
import { cluster, params } from '../world.ts'
import { hasStopped, obstaclesOf, type OutageLab, type LabRequest } from './lab.ts'

async function succeed(lab: OutageLab, request: LabRequest): Promise<RunReply> {
  const run = await lab.carryOut(request)
  const errors = run.steps.flatMap((step) => step.words ?? []).join(' ')
  if (run.state !== 'succeeded')
    throw new Error(`${request.runbook} is ${run.state}: ${run.problem?.key ?? run.pausedFor} ${errors}`)
  return run
}

const readLoss = (lab: OutageLab, node: string): Promise<NodeLoss | null> =>
  lab.root.call('readNodeLoss', { params: { cluster, node } }).catch(() => null)

/** Follows the page of a node that is gone for good: quorum, its guests, its membership, and what it leaves behind. */
export async function removeNode(lab: OutageLab, node: string): Promise<void> {
  await lab.until(`${node} to be offline`, async () => (await lab.stateOf(node)) === 'offline')
  const first = await lab.until(`the page of ${node}`, async () => {
    const loss = await readLoss(lab, node)
    return loss?.alive.length && loss.quorate !== null && ['silent', 'reinstalled'].includes(loss.life) ? loss : null
  })
  const expected = { runbook: 'cluster-expected', input: { node: first.alive[0] } }
  // A node that was rebooting may have brought quorum back meanwhile.
  const isNeedless = async () =>
    obstaclesOf(await lab.plan(expected.runbook, expected.input)).includes('expected.quorate')
  if (!first.quorate && !(await isNeedless())) await succeed(lab, expected)
  const { nodes } = await lab.truth()
  const waitsForMode = first.alive.every((name) =>
    nodes.some((candidate) => candidate.name === name && candidate.maintenance),
  )
  if (waitsForMode) await succeed(lab, { runbook: 'node-maintenance', input: { node: first.alive[0], on: false } })
  const { guests } = await lab.until('HA to recover its guests', async () => {
    const loss = await readLoss(lab, node)
    for (const { vmid } of loss?.guests.filter(({ ha }) => ha === 'error') ?? []) {
      const request = { runbook: 'ha-clear-error', input: { vmid, wanted: 'stopped' } }
      // The page shows the error for some seconds after it was cleared.
      if (!(await lab.plan(request.runbook, request.input)).blocked) await succeed(lab, request)
    }
    return loss?.guests.every(({ ha }) => ha === null) && loss
  })
  for (const { vmid, targets, template } of guests) {
    const target = targets[0]?.node
    if (target !== undefined && !template)
      await succeed(lab, { runbook: 'guest-start-elsewhere', input: { vmid, target, start: false } })
  }
  const { next } = await succeed(lab, { runbook: 'node-remove', input: { node } })
  for (const discard of next.filter(({ runbook }) => runbook === 'guest-discard')) {
    // A template whose disk other guests need is moved instead.
    const isNeeded = obstaclesOf(await lab.plan(discard.runbook, discard.input)).includes('delete.needed')
    const move = next.find(({ input }) => Object(input).vmid === Object(discard.input).vmid)
    if (!isNeeded || !move) await succeed(lab, discard)
    else await moveTemplate(lab, move)
  }
}

/** The plan warns if its disks are not known. One of them may then turn out to be gone with the node. */
async function moveTemplate(lab: OutageLab, move: LabRequest): Promise<void> {
  const { state, problem, checks } = await lab.carryOut(move)
  const isForetold =
    problem?.key === 'elsewhere.disk-missing' && checks.some(({ says }) => says.key === 'elsewhere.disks-unknown')
  if (state !== 'succeeded' && !isForetold) throw new Error(`the template's move is ${state}: ${problem?.key}`)
}

export async function rejoin(lab: OutageLab, node: string): Promise<void> {
  await succeed(lab, await planJoin(lab, node))
}

/** A reinstalled node has its new certificate once it has booted. */
export function planJoin(lab: OutageLab, node: string): Promise<LabRequest> {
  return lab.until(`${node} to answer`, async () => {
    const request = await lab.joinOf(node)
    const plan = await lab.plan(request.runbook, request.input).catch(() => null)
    const first = plan?.checks.find(({ id }) => id === 'qdevice')?.instead
    if (first) await succeed(lab, { runbook: first.runbook, input: Object(first.input) })
    return plan?.checks.every(({ says }) => says.key !== 'join.away') && request
  })
}

/** A run waits 20 minutes for a node that it has rebooted. */
const longestWaitSec = 1500

/** Decides about a run that waits for a decision: retries it if its node is back, and otherwise aborts it. */
export async function decideUntilSettled(
  lab: OutageLab,
  id: number,
  { mayRetry }: { mayRetry: boolean },
): Promise<void> {
  const decide = (run: number, what: 'retry' | 'give-up' | 'cancel') =>
    lab.root.call('decideRun', { params: { cluster, run: String(run) }, body: { what } })
  async function stopped(run: number): Promise<RunReply> {
    await lab.within(longestWaitSec, async () => {
      const now = await lab.read(run)
      // The run waits for a manual command because its node was offline.
      for (const guest of [now, ...now.runs].filter(({ pausedFor }) => pausedFor === 'person'))
        if ((await lab.read(guest.id)).may.cancel) await decide(guest.id, 'cancel')
      // A rolling update waits for a decision on the child run that blocks the others. That one cannot be continued
      // while its siblings are running.
      if (now.runs.every(({ state }) => state !== 'running'))
        for (const child of now.runs.filter(({ state }) => state === 'needs-attention')) await answer(child.id)
      return hasStopped(now)
    })
    const now = await lab.read(run)
    if (hasStopped(now)) return now
    const children = now.runs.map(({ runbook, state, pausedFor }) => `${runbook} is ${pausedFor ?? state}`)
    const log = [...now.log.slice(-4).map(({ text }) => text), ...children]
    throw new Error(`${now.runbook} neither ends nor asks (${now.pausedFor ?? now.state}): ${log.join(' · ')}`)
  }
  async function answer(run: number): Promise<void> {
    if (mayRetry && (await lab.read(run)).may.retry) await decide(run, 'retry')
    if ((await stopped(run)).may.giveUp) await decide(run, 'give-up')
  }
  const { runs } = await stopped(id)
  for (const run of [...runs.map((child) => child.id), id]) await answer(run)
}

const repairs = new Set(['guest-end-task', 'guest-clear-lock', 'guest-delete', 'guest-migrate'])

/** The offers of the run and of the open problems for a guest that is locked, or that is off although it should run. */
export async function repairOffersFor(lab: OutageLab, id: number | null, vmid: number): Promise<LabRequest[]> {
  const { rows } = await lab.root.call('listFindings', { params })
  const open = rows.filter(({ state }) => state === 'open')
  const all = [...(id === null ? [] : (await lab.read(id)).next), ...open.flatMap(plansOf)]
  return all.filter(({ runbook, input }) => {
    const { vmid: about, action } = Object(input)
    return about === vmid && (repairs.has(runbook) || action === 'start')
  })
}
