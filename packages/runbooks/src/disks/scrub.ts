import type { TranslatableMessage } from '@steward/contracts'
import { block, defineRunbook, listChecks, noImpact, ok, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import { isScanning, PoolInput, scanOf, whyPoolIsBusy } from './pool-state.ts'
import { readPool } from '../shared/node/disk-layout.ts'
import { diskLocks, diskPermissions } from './target.ts'

/** Starts a scrub. It takes hours and survives a reboot, so the page and the rules report its result. */
export const zfsScrub = defineRunbook<PoolInput, { obstacle: TranslatableMessage | null; isDegraded: boolean }>({
  id: 'zfs-scrub',
  changes: ['disk-pools'],
  input: PoolInput.describe('Start a scrub of a ZFS pool'),
  async read(input, pve) {
    const found = await readPool(pve, input.node, input.pool)
    return { obstacle: whyPoolIsBusy(input, found), isDegraded: found?.health === 'DEGRADED' }
  },
  title: (input) => say('zfs-scrub.title', input),
  checks: (input, { obstacle, isDegraded }) =>
    listChecks(
      obstacle ? block('pool', obstacle, 'node-disks') : ok('pool', say('zfs-scrub.ready', input)),
      isDegraded && warn('degraded', say('zfs-scrub.degraded', input)),
    ),
  locks: ({ node, pool }) => diskLocks(node, [pool]),
  steps: ({ node, pool }) => [
    {
      id: 'scrub',
      title: say('zfs-scrub.title', { node, pool }),
      act: { kind: 'shell', node, command: { name: 'zfs-scrub', pool } },
      isAlreadyDone: async (pve) => isScanning(await readPool(pve, node, pool), 'scrub'),
      guard: async (pve) => whyPoolIsBusy({ node, pool }, await readPool(pve, node, pool)),
      capture: async (pve) => (await readPool(pve, node, pool))?.scan ?? null,
      async verify(pve, before) {
        const found = await readPool(pve, node, pool)
        // A small pool is done before the first check.
        const hasEnded =
          scanOf(found)?.kind === 'scrub' && scanOf(found)?.state === 'finished' && found?.scan !== before
        return hasEnded || isScanning(found, 'scrub') ? null : say('zfs-scrub.not-started', { pool })
      },
      undo: { notPossible: say('zfs-scrub.undo', { pool }) },
    },
  ],
  impact: () => ({ ...noImpact, says: say('zfs-scrub.impact') }),
  permissions: diskPermissions.slice(0, 2),
})
