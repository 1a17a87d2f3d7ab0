import { plan, valueOf } from './builders.ts'
import { isStart } from './start.ts'

export const checkContainerDisks = plan('check-file-system', 'container-fsck', (context) =>
  context.guest?.kind === 'lxc' ? { vmid: context.vmid, ...(isStart(context) && { start: true }) } : null,
)

/** The kernel's name for a pool, which some messages use, does not tell its volume group. */
export const repairNamedThinPool = plan('repair-pool', 'thin-pool-repair', (context) => {
  const pool = valueOf(context, 'pool')
  return pool?.includes('/') ? { node: context.node, pool } : null
})
