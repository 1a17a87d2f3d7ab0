import type { RunCheck } from '@steward/contracts'
import { nodesResetWithout } from '@steward/verdicts'
import { pveshAct } from '../acts.ts'
import { onNodes } from '../channel/manual-step.ts'
import { block, listChecks, warn } from '../define-runbook.ts'
import type { MemberNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { touched } from '../touched.ts'
import {
  corosyncEditCommands,
  hasCorosyncText,
  writeLocalCorosyncStep,
  awaitQuorumStep,
  readDirectEdit,
  restartCorosyncStep,
  runsCorosyncVersion,
  type DirectEditReadings,
} from './corosync-direct-edit.ts'
import { memberLinkEntries, type LinkedMember } from './corosync-text.ts'

/**
 * A running corosync refuses a file in which a link has another address, so it has to be restarted on every node
 * (docs/dev/pve-behaviour.md §6.14).
 */
export type CorosyncRestartReadings = DirectEditReadings & {
  /** Nodes that are on but without quorum: the cluster file system does not replicate the new file to them. */
  cutOff: readonly string[]
  /** Nodes that HA resets after a minute without quorum; null if that could not be read. */
  watched: readonly string[] | null
  /** Connected nodes that get another address. Missing in the runs of earlier releases. */
  moved?: readonly string[]
}

export const changesLinkAddress = (wanted: readonly LinkedMember[], members: readonly MemberNow[]): boolean =>
  wanted.some((member) => {
    const before = members.find(({ name }) => name === member.name)?.links ?? {}
    return memberLinkEntries(member).some(([link, address]) => (before[link] ?? address) !== address)
  })

export async function readCorosyncRestart(
  wanted: readonly LinkedMember[],
  members: readonly MemberNow[],
  pve: PveReader,
): Promise<CorosyncRestartReadings> {
  // The cluster's file is read from the first member, and those without quorum may have an older one.
  const inOrder = members.toSorted((a, b) => Number(b.online) - Number(a.online))
  const [alone, ha] = await Promise.all([readDirectEdit(wanted, inOrder, pve), pve.safety.ha()])
  const cutOff = alone.reached.filter((node) => !members.some(({ name, online }) => name === node && online))
  const moved = wanted
    .filter((member) => changesLinkAddress([member], members))
    .map(({ name }) => name)
    .filter((node) => alone.reached.includes(node) && !cutOff.includes(node))
  // The guard of each restart asks the same, and must not be the first to refuse.
  const reset = ha ? alone.reached.flatMap((node) => nodesResetWithout(node, alone.reached, ha)) : []
  return { ...alone, cutOff, moved, watched: ha && (ha.watched.length > 0 ? ha.watched : [...new Set(reset)]) }
}

export const corosyncRestartChecks = ({ reached, watched }: CorosyncRestartReadings): RunCheck[] =>
  listChecks(
    warn('restart', say('corosync.restarts', { nodes: reached.join(', ') })),
    watched === null && warn('ha', say('corosync.ha-unknown')),
    watched?.length && block('ha', say('corosync.ha-resets', { nodes: watched.join(', ') })),
  )

/** The steps after the cluster's file has been written. */
export function corosyncRestartSteps(wanted: readonly LinkedMember[], restart: CorosyncRestartReadings): Step[] {
  const { files, cutOff, moved = [] } = restart
  if (!files) return [byHandStep(wanted, restart), awaitQuorumStep(restart)]
  const { own, text } = files
  return [
    ...own.filter(({ node }) => cutOff.includes(node)).map((file) => writeLocalCorosyncStep(file, text)),
    {
      id: 'copied',
      title: say('corosync.copied'),
      act: null,
      async verify(pve) {
        for (const { node } of own)
          if (!(await hasCorosyncText(pve, node, text))) return say('corosync.not-copied', { node })
        return null
      },
      undo: 'nothing-to-undo',
    },
    ...moved.map((node) => stopStep(node, restart)),
    ...restartOrder(
      own.map(({ node }) => node),
      moved,
    ).map((node) => restartCorosyncStep(node, restart)),
    awaitQuorumStep(restart),
  ]
}

const restartOrder = (nodes: readonly string[], moved: readonly string[]): string[] => [
  ...nodes.filter((node) => !moved.includes(node)),
  ...moved,
]

/** While only some of the others can reach a node, corosync finds no stable membership and pmxcfs hangs. */
function stopStep(node: string, restart: CorosyncRestartReadings): Step {
  const service = 'corosync'
  const isStopped = async (pve: PveReader) => (await pve.node.service(node, service)) === 'stopped'
  return {
    id: `stop-${node}`,
    title: say('corosync.stop', { node }),
    act: pveshAct('POST /nodes/{node}/services/{service}/stop', {
      path: { node, service },
      task: { types: ['srvstop'], id: service },
    }),
    isAlreadyDone: async (pve) => (await isStopped(pve)) || runsCorosyncVersion(pve, node, restart),
    verify: async (pve) => ((await isStopped(pve)) ? null : say('service.runs', { node, service })),
    undo: 'nothing-to-undo',
  }
}

function byHandStep(wanted: readonly LinkedMember[], restart: CorosyncRestartReadings): Step {
  const { reached, cutOff, moved = [] } = restart
  const edit = `sed -i.bak ${corosyncEditCommands(wanted, restart)} /etc/corosync/corosync.conf`
  return {
    id: 'restart',
    title: say('corosync-alone.restart', { node: reached.join(', ') }),
    act: {
      kind: 'person',
      touches: [touched.cluster],
      effects: reached.map((node) => ({ kind: 'risks-vote', node })),
      says: say('corosync.restart-by-hand'),
      risk: say('risk.restart'),
      commands: [
        ...(cutOff.length > 0 ? [onNodes(cutOff, [edit])] : []),
        ...(moved.length > 0 ? [onNodes(moved, ['systemctl stop corosync'])] : []),
        onNodes(restartOrder(reached, moved), ['systemctl restart corosync']),
      ],
    },
    async verify(pve) {
      for (const node of reached)
        if (!(await runsCorosyncVersion(pve, node, restart))) return say('corosync-alone.not-running', { node })
      return null
    },
    undo: 'nothing-to-undo',
  }
}
