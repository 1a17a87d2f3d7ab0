import { plan, withValues } from './builders.ts'

const stepMib = 128
const roundedMib = (mib: number): number | undefined => (mib > 0 ? Math.ceil(mib / stepMib) * stepMib : undefined)

const setMemory = plan('set-memory', 'guest-config', ({ vmid, values }) => ({
  vmid,
  memory: Number(values['mib']),
}))

/** Half as much again as `limitMib`, a container's limit. */
export const raiseMemory = withValues(
  ({ values }) => ({ mib: roundedMib(Number(values['limitMib']) * 1.5) }),
  setMemory,
)

/** Half of `total`, the node's memory in MiB, which leaves room for the node and its other guests. */
export const fitMemoryToNode = withValues(({ values }) => ({ mib: roundedMib(Number(values['total']) / 2) }), setMemory)

export const fitCoresToNode = plan('set-cores-to-threads', 'guest-config', ({ vmid, values: { threads } }) =>
  threads === undefined ? null : { vmid, cores: Number(threads), sockets: 1 },
)
