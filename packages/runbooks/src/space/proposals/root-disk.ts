import type { SpaceReport } from '@steward/contracts'
import { isPveTrue } from '@steward/pve-format'
import type { PveReader, StorageConfigNow } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { readStorageConfigs } from '../../storage/config/resource.ts'
import { mebibyte, sum, sumIfKnown } from '../limits.ts'
import { measureRootDisk } from '../measurements.ts'
import { listNames, propose, type Proposal } from '../proposal.ts'

export const keptJournalMib = 200

/** Where a storage is mounted. Only the usual places count: they are measured, and hold nothing of the system. */
function mountPointOf({ id, settings }: StorageConfigNow): string | null {
  const { type = '', path = `/mnt/pve/${id}`, is_mountpoint: flag = '' } = settings
  const point = ['nfs', 'cifs', 'cephfs'].includes(type) || isPveTrue(flag) ? path : flag
  return /^\/(?:mnt\/pve|mnt|media)\/\w[\w.-]*$/.test(point) && point !== '/mnt/pve' ? point : null
}

/** What the node's own system keeps on the root disk. The sizes are only known with SSH access. */
export async function surveySystem(
  pve: PveReader,
  node: string,
  onRoot: readonly StorageConfigNow[],
): Promise<{ parts: SpaceReport['parts']; proposals: Proposal[]; isMeasured: boolean }> {
  const sizes = await measureRootDisk(pve, node)
  const isMeasured = sizes.size > 0
  const sizeOf = (path: string) => sizes.get(path) ?? (isMeasured ? 0 : null)
  const kernels = (await pve.space.oldKernels(node).catch(nullIfUnreadable)) ?? []
  const here = new Set((await pve.storage.on(node)).map(({ storage }) => storage))
  // Nothing hides the files of a storage that works from the root disk: they are its live data.
  const isInUse = (point: string) => onRoot.some(({ settings }) => `${settings['path']}/`.startsWith(`${point}/`))
  const mounts = [
    ...new Set(
      (await readStorageConfigs(pve)).flatMap((config) => (here.has(config.id) && mountPointOf(config)) || []),
    ),
  ].filter((point) => !isInUse(point))
  const [journal, packages] = [sizeOf('/var/log/journal'), sizeOf('/var/cache/apt/archives')]
  const proposals = [
    propose('packages', {
      gain: packages,
      title: say('space.packages'),
      detail: say('space.packages-why'),
      loss: say('space.no-loss'),
      lossDetail: say('space.packages-again'),
      actions: [{ kind: 'clean-packages' }],
    }),
    propose('journal', {
      gain: journal === null ? null : journal - keptJournalMib * mebibyte,
      title: say('space.journal', { mib: keptJournalMib }),
      detail: say('space.journal-why'),
      loss: say('space.journal-loss'),
      lossDetail: say('space.journal-risk'),
      onlyCopyWarning: say('space.journal-risk'),
      actions: [{ kind: 'vacuum-journal' }],
    }),
    propose('kernels', {
      gain: sumIfKnown(kernels.map(({ version }) => sizeOf(`/usr/lib/modules/${version}`))),
      title: say('space.kernels', { count: kernels.length }),
      detail: say('space.names', { names: listNames(kernels.map(({ version }) => version)) }),
      loss: say('space.kernels-loss'),
      lossDetail: say('space.kernels-stay'),
      actions: [{ kind: 'remove-kernels', packages: kernels.map((kernel) => kernel.package) }],
    }),
    ...mounts.map((path) =>
      propose('covered', {
        gain: sizeOf(path),
        title: say(isMeasured ? 'space.covered' : 'space.covered-maybe', { path }),
        detail: say('space.covered-why'),
        loss: say('space.covered-loss'),
        lossDetail: say('space.covered-asks'),
        onlyCopyWarning: say('space.covered-risk'),
        actions: [{ kind: 'delete-covered', path }],
      }),
    ),
  ]
  return {
    isMeasured,
    proposals: proposals.filter(({ gain }) => gain === null || gain >= mebibyte),
    parts: [
      { kind: 'journal', bytes: journal ?? 0 },
      { kind: 'packages', bytes: packages ?? 0 },
      {
        kind: 'kernels',
        bytes: sum([...sizes].map(([path, bytes]) => (path.startsWith('/usr/lib/modules/') ? bytes : 0))),
      },
      { kind: 'covered', bytes: sum(mounts.map(sizeOf).filter((bytes) => (bytes ?? 0) >= mebibyte)) },
    ],
  }
}
