import { printed } from './samples.ts'
import type { Situation } from './situation.ts'

type Dataset = {
  name?: string
  own?: number
  reservation?: number
  written?: number
  /** What they hold together; by default what each holds alone. */
  snapshotBytes?: number
  /** `NAME`, with `!` for a hold and `=BYTES` for what it holds. */
  snapshots?: string[]
}

function linesOf({
  name = 'tank/vm-101-disk-0',
  own = 0,
  reservation = 0,
  written = own,
  ...more
}: Dataset): unknown[][] {
  const snapshots = (more.snapshots ?? []).map((text) => {
    const [label = '', bytes = 0] = text.split('=')
    return [`${name}@${label.replace('!', '')}`, bytes, '-', '-', '-', '-', 0, Number(label.endsWith('!')), 1, '-']
  })
  const held = more.snapshotBytes ?? snapshots.reduce((sum, [, bytes]) => sum + Number(bytes), 0)
  return [
    [name, own + held, held, 0, own, reservation, written, '-', 1, name.includes('/vm-') ? '-' : `/${name}`],
    ...snapshots,
  ]
}

/** The storage `fast` is the ZFS pool `tank`, and SSH access lists these datasets: by default the disk of VM 101. */
export const withDatasets = (...datasets: Dataset[]): Situation => ({
  fast: { kind: 'zfspool' },
  'node.runCommand': printed(
    datasets
      .flatMap(linesOf)
      .map((words) => `${words.join('\t')}\n`)
      .join(''),
  ),
})
