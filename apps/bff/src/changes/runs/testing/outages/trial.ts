import type { PlannedAction, RunReply } from '@steward/contracts'
import { seededRandom, type SeededRandom } from '../promises/draw.ts'
import { randomWorld, type RandomWorld } from '../promises/worlds.ts'
import { setUpSsh } from '../ssh.ts'
import { openWorldOf } from '../world.ts'
import { drawGuestChange, drawNodeChange } from './changes.ts'
import { hasStopped, obstaclesOf, openLab, type ClusterTruth, type OutageLab } from './lab.ts'
import { repairOffersFor, rejoin, removeNode, decideUntilSettled } from './recover.ts'

const outages = ['dies', 'restarts', 'is cut off', 'is reinstalled'] as const
type Outage = (typeof outages)[number]

/** A new kernel, so that an update also reboots. */
const updates = [{ Package: 'proxmox-kernel-7.0.20-1-pve-signed', Version: '7.0.20-1' }]

/** The story of one trial, and the first promise that it broke; null if all were kept. */
export type Trial = { story: string[]; broken: string | null }

/** Interrupts one change in a random cluster, and then repairs the cluster with nothing but what Steward offers. */
export async function tryOutage(seed: number): Promise<Trial> {
  const draw = await seededRandom(seed)
  const { pve, world } = randomCluster(draw)
  const drawChange = Math.floor(seed / outages.length) % 3 === 0 ? drawNodeChange : drawGuestChange
  const nodes = world.nodes.map((node) => ({ ...node, updates }))
  const opened = await openWorldOf({ ...world, nodes }, { pve })
  const story: string[] = []
  try {
    await play(await openLab(opened), { draw, drawChange, outage: outages[seed % outages.length] ?? 'dies', story })
    return { story, broken: null }
  } catch (error) {
    return { story, broken: error instanceof Error ? error.message : String(error) }
  } finally {
    await opened.end()
  }
}

function randomCluster(draw: SeededRandom): RandomWorld {
  const drawn = randomWorld(draw)
  return drawn.world.nodes.length > 1 ? drawn : randomCluster(draw)
}

type Play = { draw: SeededRandom; drawChange: typeof drawGuestChange; outage: Outage; story: string[] }

async function play(lab: OutageLab, { draw, drawChange, outage, story }: Play): Promise<void> {
  if (draw.chance(0.5)) await lab.simulator.event('dns-remove-nodes', {})
  const plan = await drawChange(lab, draw)
  const before = await lab.truth()
  const cannotStart = await findUnstartable(lab, before)
  const involved = before.nodes.filter(({ name }) => JSON.stringify(plan.steps).includes(`/nodes/${name}/`))
  const target: unknown = Object(plan.input).target
  const node = draw.one(
    [...involved, ...involved, ...before.nodes]
      .map(({ name }) => name)
      .concat(typeof target === 'string' ? [target] : []),
  )
  const delaySec = draw.one(plan.steps.length > 3 ? [-1, 0, 2, 8, 20, 45, 90] : [-1, 0, 1, 2, 4, 8])
  story.push(
    `${plan.runbook} ${JSON.stringify(plan.input)}`,
    `${node} of ${before.nodes.length} ${outage} at ${delaySec} s`,
  )

  if (delaySec < 0) await interrupt(lab, node, outage, before)
  // A plan that is outdated by then is refused, which is an answer too.
  const id = await lab.begin(plan).catch(() => null)
  if (delaySec >= 0) await lab.within(delaySec, async () => null).then(() => interrupt(lab, node, outage, before))
  if (id !== null) story.push(await checkRun(lab, id, node))

  const isBack = outage === 'restarts' || outage === 'is cut off'
  if (outage === 'is cut off') await lab.simulator.event('network-heal', { groups: [] })
  if (isBack) await allConnected(lab)
  if (id !== null) await decideUntilSettled(lab, id, { mayRetry: isBack })
  const { member: isMember, power, members = [] } = (await lab.truth()).nodes.find(({ name }) => name === node) ?? {}
  // A node that was reinstalled before its join began has joined all the same.
  const hasJoined =
    outage === 'is reinstalled' && isJoining(before, node) && isMember && power === 'on' && members.length > 1
  if (!isBack && plan.runbook === 'cluster-join') await setUpJoined(lab, before, node)
  if (!isBack && isMember && !hasJoined) await removeNode(lab, node)
  if (outage === 'is reinstalled' && !hasJoined) await rejoin(lab, node)
  await allConnected(lab)
  // Guests that were on a node that is gone have been recovered from its page, as far as their disks allow.
  const moved =
    ['guest-migrate', 'node-empty', 'node-update', 'cluster-update'].includes(plan.runbook) && id !== null
      ? ((await lab.read(id)).guests ?? [])
      : []
  const ran = before.guests.filter(
    ({ vmid, state }) => state === 'running' && moved.some((guest) => guest.vmid === vmid),
  )
  const { guests, storages } = await lab.truth()
  const isLocal = (volid: string) => storages.some((storage) => !storage.shared && volid.startsWith(`${storage.id}:`))
  // HA also moves a guest whose only disks are gone with its node.
  const lost = guests.filter(({ disksOn, disks }) => !isBack && disksOn === node && disks.some(isLocal))
  // The plan has warned that the target lacks the guest's bridge, and the node that had it is gone.
  const lacksBridge = (vmid: number) =>
    !isBack && plan.checks.some((check) => check.says.key === 'card.no-bridge' && check.id.startsWith(`${vmid}/`))
  const saved = ran.filter(
    ({ vmid }) => !lost.some((guest) => guest.vmid === vmid) && !cannotStart.has(vmid) && !lacksBridge(vmid),
  )
  await repairGuests(lab, id, new Set(saved.map(({ vmid }) => vmid)))
}

/** A random guest may run with a deleted ISO image or another guest's device. No outage is to blame if it stays off. */
async function findUnstartable(lab: OutageLab, { guests }: ClusterTruth): Promise<Set<number>> {
  const found = new Set<number>()
  for (const { vmid } of guests.filter(({ state }) => state === 'running')) {
    const { checks } = await lab.plan('guest-power', { vmid, action: 'reboot' })
    if (checks.some(({ says }) => /^power\.(?:no-media|device-in-use)$/.test(says.key))) found.add(vmid)
  }
  return found
}

const isJoining = ({ nodes }: ClusterTruth, node: string): boolean =>
  nodes.some(({ name, member }) => name === node && !member)

/** A node that has just joined has no SSH access yet, and may have to take over the guests of the lost one. */
async function setUpJoined(lab: OutageLab, before: ClusterTruth, lost: string): Promise<void> {
  const name = before.nodes.find(({ member }) => !member)?.name
  if (name === undefined || name === lost) return
  if (!(await lab.truth()).nodes.some((node) => node.name === name && node.member)) return
  await lab.until(`SSH access to ${name}`, () =>
    setUpSsh(lab, name).then(
      () => true,
      () => false,
    ),
  )
}

async function interrupt(
  { simulator }: OutageLab,
  node: string,
  outage: Outage,
  { nodes }: ClusterTruth,
): Promise<void> {
  const others = nodes.flatMap(({ name }) => (name === node ? [] : [name]))
  if (outage === 'is cut off') {
    await simulator.event('network-cut', { groups: [[node], others] })
    return
  }
  await simulator.event(outage === 'is reinstalled' ? 'node-reinstall' : 'node-power-off', { node })
  if (outage === 'restarts') await simulator.event('node-power-on', { node })
}

/** Within a minute the run has ended or asks, unless it is running elsewhere; and it says where its guests are. */
async function checkRun(lab: OutageLab, id: number, node: string): Promise<string> {
  const run = await lab.within(60, async () => {
    const now = await lab.read(id)
    return (hasStopped(now) || now.pausedFor === 'person' || now.pausedFor === 'confirmation') && now
  })
  if (!run) {
    const now = await lab.read(id)
    const all = [now, ...(await Promise.all(now.runs.map((child) => lab.read(child.id))))]
    const waits = all.find((other) => waitsFor(other, node))
    const state = await lab.stateOf(node)
    // An upgrade goes on in the shell of a node that only the cluster has lost.
    const isWorking =
      state === 'cut-off' && waits?.steps.some((step) => step.id === 'upgrade' && step.state === 'doing')
    // HA may have reset the last other node. Without a reachable node, a run cannot know that its own is down.
    const isSilent = (await lab.truth()).nodes.every(({ name, apiOpen }) => name === node || !apiOpen)
    if (waits && state !== 'online' && !isWorking && !isSilent)
      throw new Error(`${waits.runbook} still waits for its node after a minute (${waits.state})`)
    return 'still running'
  }
  if (run.problem?.key === 'engine.broken') throw new Error(`internal error: ${JSON.stringify(run.problem.params)}`)
  const { guests } = await lab.truth()
  const all = [run, ...(await Promise.all(run.runs.map((child) => lab.read(child.id))))]
  const interrupted = all
    .filter(({ problem, subject }) => problem?.key === 'engine.node-offline' && subject.kind === 'guest')
    .map(({ subject }) => Number(subject.id))
    .filter((vmid) => guests.some((guest) => guest.vmid === vmid))
  if (hasStopped(run) && interrupted.length > 0) await checkWhereabouts(lab, id, interrupted)
  return `${run.state} ${run.problem?.key ?? ''}`
}

const waitsFor = (run: RunReply, node: string): boolean =>
  !hasStopped(run) &&
  (run.pausedFor === 'pve' || run.steps.some(({ state, act }) => state === 'doing' && needsNode(act, node)))

/** A storage or a snapshot may have the node's name, so only the places that name a node count. */
function needsNode(act: PlannedAction, node: string): boolean {
  if (act.kind === 'shell') return act.node === node
  if (act.kind !== 'pve') return false
  // A node that reboots is expected to be away for minutes, so the run asks only after its own limit.
  if (act.parameters['command'] === 'reboot') return false
  return JSON.stringify(act.path).includes(`/nodes/${node}/`) || act.parameters['target'] === node
}

async function checkWhereabouts(lab: OutageLab, id: number, interrupted: readonly number[]): Promise<void> {
  const isTrue = await lab.within(30, async () => {
    const [{ guests = [] }, truth] = await Promise.all([lab.read(id), lab.truth()])
    const isThere = ({ vmid, node }: { vmid: number; node: string }) =>
      truth.guests.some((guest) => guest.vmid === vmid && guest.node === node)
    return interrupted.every((vmid) => guests.some((guest) => guest.vmid === vmid)) && guests.every(isThere)
  })
  if (!isTrue) throw new Error('the run does not say where its guests are')
}

async function allConnected(lab: OutageLab): Promise<void> {
  await lab.until('all members to be connected', async () => {
    const members = (await lab.truth()).nodes.filter(({ member }) => member)
    const states = await Promise.all(members.map(({ name }) => lab.stateOf(name)))
    return (
      members.every((member) => member.quorate && member.members.length === members.length) &&
      states.every((state) => state === 'online')
    )
  })
}

/** In the end no guest is locked or left with a removed node, and those that were being moved run again. */
async function repairGuests(lab: OutageLab, id: number | null, shouldRun: ReadonlySet<number>): Promise<void> {
  const tried = new Set<string>()
  let left = ''
  const isWell = await lab.within(400, async () => {
    const { guests, nodes, tasks } = await lab.truth()
    const lastTask = (vmid: number) => tasks.findLast((task) => task.id === String(vmid))
    const isMember = (name: string) => nodes.some((node) => node.name === name && node.member)
    const ill = guests.filter(
      ({ vmid, node, state, lock = 'suspended' }) =>
        !isMember(node) || lock !== 'suspended' || (shouldRun.has(vmid) && state === 'stopped'),
    )
    left = ill
      .map(
        ({ vmid, node, state, lock }) =>
          `${vmid} on ${node} is ${state}, lock ${lock}, ${lastTask(vmid)?.type}: ${lastTask(vmid)?.status}`,
      )
      .join('; ')
    for (const { vmid, node } of ill)
      for (const offer of await repairOffersFor(lab, id, vmid)) {
        if (tried.has(JSON.stringify([node, offer]))) continue
        const plan = await lab.plan(offer.runbook, offer.input).catch(() => null)
        if (plan?.blocked) left += ` (${offer.runbook} is blocked: ${obstaclesOf(plan)})`
        // A later offer may remove what blocks this one, such as a lock.
        if (!plan || plan.blocked || plan.busyWith !== null) continue
        tried.add(JSON.stringify([node, offer]))
        // The guest's task may end by itself meanwhile, and then the plan is refused.
        const started = await lab.begin(plan).catch(() => null)
        if (started !== null)
          await lab.until(`the end of ${offer.runbook}`, async () => hasStopped(await lab.read(started)))
        break
      }
    return ill.length === 0
  })
  if (!isWell) throw new Error(`no offered step repairs it: ${left}`)
}
