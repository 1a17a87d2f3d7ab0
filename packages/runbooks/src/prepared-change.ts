import { uncheckedRequest, traitsOf } from '@steward/contracts'
import { isHaDisarmed } from '@steward/verdicts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, noImpact, warn, type ChildRun, type Runbook } from './define-runbook.ts'
import { deletionsBeforeRollback, namesOfForeign, readNewerForeignSnapshots } from './guest/snapshot/foreign.ts'
import { leaveRuleRequest, readMoveBack, type MoveBack } from './ha/move-back.ts'
import type { Assumptions, GuestNow, PveReader } from './pve-reader.ts'
import { say } from './say.ts'
import { snapshotsNewerThan } from './shared/guest/newest-snapshot.ts'
import { displayName } from './shared/guest/read-guest.ts'
import { canPrepare, mayFollowUnlock, preparations, preparedIds, type PreparedId } from './ways-out/preparations.ts'

const Request = z.object({
  first: z.enum(preparations).describe('What to do before the change'),
  runbook: z.enum(preparedIds).describe('The runbook of the change'),
  input: z.unknown().describe('The input of that runbook'),
})
type Input = z.infer<typeof Request>

type Readings = {
  guest: GuestNow | null
  /** The snapshots that keep the rollback from working, newest first. */
  newer: readonly string[]
  /** Those of other tools. Earlier releases did not store them. */
  foreign?: readonly string[]
  needsZfsCheck: boolean
  moveBack: MoveBack | null
  isHaArmed: boolean
  /** The node has HA guests, which disarmed HA cannot take down (docs/dev/pve-behaviour.md §14.7). */
  hasHaGuests: boolean
  at: number
}

/** The fields of the main change that the preparations need. */
const MainFields = z.object({
  vmid: z.number().default(0),
  node: z.string().default(''),
  name: z.string().default(''),
  target: z.string().default(''),
  command: z.string().default(''),
})

const stopsNode = (input: unknown): boolean => ['reboot', 'shutdown'].includes(MainFields.parse(input).command)

async function read({ first, input }: Input, pve: PveReader): Promise<Readings> {
  const { vmid, node, name, target } = MainFields.parse(input)
  const guest = first === 'disarm-ha' ? null : await pve.guest.find(vmid)
  const snapshots = guest && first.endsWith('-snapshots') ? await pve.guest.snapshots(guest) : []
  const newer = snapshotsNewerThan(name, snapshots)
  const exists = snapshots.some((snapshot) => snapshot.name === name)
  const ofOthers = guest && exists ? await readNewerForeignSnapshots(guest, name, pve) : null
  const moveBack = guest && first === 'leave-ha-rule' ? await readMoveBack(guest, target, pve) : null
  const [onNode, ha] =
    first === 'disarm-ha' && stopsNode(input) ? await Promise.all([pve.node.guests(node), pve.safety.ha()]) : []
  return {
    guest,
    hasHaGuests: Boolean(
      ha?.serving?.includes(node) || onNode?.some((other) => other.status === 'running' && other.ha.managed),
    ),
    newer,
    ...(first === 'delete-all-snapshots' && { foreign: namesOfForeign(ofOthers?.datasets ?? []) }),
    needsZfsCheck: newer.length > 0 && ofOthers?.isUnlisted === true,
    moveBack: moveBack === 'unknown' ? null : moveBack,
    isHaArmed: first === 'disarm-ha' && !isHaDisarmed(await pve.get('/cluster/ha/status/current')),
    at: pve.now(),
  }
}

/** By then the cluster has noticed that the vote is gone. */
const armAfterSec = 120

/** Without quorum HA cannot be armed, and it only returns with the node. */
const armsLater = ({ first, input }: Input): boolean =>
  first === 'disarm-ha' && MainFields.parse(input).command === 'shutdown'

type Parts = { before: ChildRun[]; assumes: Assumptions; afterwards?: ChildRun | false }

function partsOf(request: Input, readings: Readings): Parts {
  const { guest, newer, foreign = [], needsZfsCheck, moveBack, isHaArmed } = readings
  const { vmid, name } = MainFields.parse(request.input)
  switch (request.first) {
    case 'shutdown':
      return {
        before: guest?.status === 'running' ? [{ runbook: 'guest-power', input: { vmid, action: 'shutdown' } }] : [],
        assumes: { stopped: vmid },
        // The guest also starts again if the change has failed.
        afterwards: traitsOf(request.runbook).guestData !== 'removed' && {
          runbook: 'guest-power',
          input: { vmid, action: 'start' },
          after: ['0'],
          alone: true,
        },
      }
    case 'unlock':
      return {
        before: guest?.lock ? [{ runbook: 'guest-clear-lock', input: { vmid } }] : [],
        assumes: { unlocked: vmid },
      }
    case 'delete-snapshots':
    case 'delete-all-snapshots':
      return {
        before: deletionsBeforeRollback({ vmid, name }, { newer, foreign, needsZfsCheck }),
        assumes: { deletedSnapshots: [...newer, ...foreign] },
      }
    case 'disarm-ha':
      return {
        // A node only shuts down the HA guests that HA ignores (pve-manager: PVE/API2/Nodes.pm, stopall).
        before: isHaArmed
          ? [{ runbook: 'ha-disarm', input: { mode: stopsNode(request.input) ? 'ignore' : 'freeze' } }]
          : [],
        assumes: { isHaDisarmed: true },
        afterwards: !armsLater(request) && { runbook: 'ha-arm', input: {}, after: ['main'] },
      }
    case 'leave-ha-rule': {
      const leave = moveBack && leaveRuleRequest(moveBack)
      return { before: leave ? [leave] : [], assumes: { hasLeftHaRule: true } }
    }
  }
}

/**
 * A change together with what has to be done before it. Each part is a child run with all checks of its own runbook.
 * The plan assumes that the earlier parts succeed, and each is planned again when its turn comes.
 */
export const definePreparedChange = (bookOf: (id: PreparedId) => Runbook): Runbook =>
  defineRunbook<Input, Readings>({
    id: 'prepared-change',
    input: Request.superRefine(({ first, runbook, input }, context) => {
      if (!canPrepare(first, runbook))
        context.addIssue({ code: 'custom', path: ['first'], message: `${first} cannot come before ${runbook}` })
      for (const { path, message } of bookOf(runbook).input.safeParse(input).error?.issues ?? [])
        context.addIssue({ code: 'custom', path: ['input', ...path], message })
    }).describe('A change after the steps that remove its obstacle, as a check offers it in `waysOut`'),
    subject: ({ runbook, input }) => bookOf(runbook).subject(input),
    // Its child runs take the locks, so that Force stop can still replace a shutdown that hangs.
    locksNothing: true,
    read,
    resolveInput: (request) => ({ ...request, input: bookOf(request.runbook).input.parse(request.input) }),
    title({ first, runbook, input }, { guest }) {
      const { vmid, node, command } = MainFields.parse(input)
      const name = first === 'disarm-ha' ? node : displayName(vmid, guest)
      return say(`prepared.${first}`, { context: command || runbook, name })
    },
    checks: (request, readings) =>
      listChecks(
        partsOf(request, readings).before.length === 0 && {
          ...block('needed', say('prepared.needless')),
          instead: { runbook: request.runbook, input: request.input },
        },
        request.first === 'unlock' &&
          !mayFollowUnlock(request.runbook, readings.guest?.lock) &&
          block('rollback', say('prepared.half-rolled-back')),
        readings.hasHaGuests &&
          block('ha-guests', say('prepared.ha-guests', { haGuestsOn: MainFields.parse(request.input).node })),
        armsLater(request) && warn('arm', say('prepared.arms-later')),
      ),
    steps: () => [],
    batch(request, readings) {
      const { before, assumes, afterwards } = partsOf(request, readings)
      const inOrder: ChildRun[] = [
        ...before,
        { ...uncheckedRequest({ runbook: request.runbook, input: request.input }), id: 'main', assumes },
      ]
      const runs = inOrder.map((run, at) => ({ id: String(at), ...run, ...(at > 0 && { after: [String(at - 1)] }) }))
      return {
        runs: afterwards ? [...runs, { id: 'afterwards', ...afterwards, assumes }] : runs,
        atOnce: 1,
        isSequence: true,
        // The last poll may still lack the vote of the node that has just returned.
        ...(request.first === 'disarm-ha' && { waitsForGuests: true }),
      }
    },
    impact: ({ first }, { guest, newer, foreign = [], moveBack }) => ({
      ...noImpact,
      says: first.endsWith('-snapshots')
        ? say('prepared.deletes', { names: [...newer, ...foreign].join(', ') })
        : moveBack && say('prepared.leaves-rule', { name: guest?.name ?? '', haRule: moveBack.rule }),
    }),
    permissions: [],
    cleanUp: (request, { at }, { state }) =>
      armsLater(request) && state === 'succeeded' ? { runbook: 'ha-arm', input: {}, at: at + armAfterSec } : null,
    alternatives({ first }, { guest }) {
      if (first === 'disarm-ha') return [{ runbook: 'ha-arm', input: {}, title: say('ha.arm') }]
      if (first !== 'shutdown' || !guest) return []
      return [{ runbook: 'guest-power', input: { vmid: guest.vmid, action: 'start' }, title: say('way.start') }]
    },
  })
