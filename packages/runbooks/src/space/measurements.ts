import type { PveReader } from '../pve-reader.ts'

/** The words of each line of a report over SSH; none without SSH access, or with a dispatcher that lacks the command. */
async function readReport(pve: PveReader, node: string, of: 'thin' | 'root'): Promise<string[][]> {
  const report = await pve.node.runCommand({ name: 'space-report', of }, node)
  if (report?.status !== 0) return []
  return report.output.split('\n').map((line) => line.trim().split(of === 'thin' ? /\s+/ : '\t'))
}

const areNumbers = (...words: (string | undefined)[]): boolean =>
  words.every((word) => /^\d{1,18}(?:\.\d+)?$/.test(word ?? ''))

/** The bytes that each active thin volume occupies, by `vg/lv`. Blocks that it shares with a snapshot are included. */
export const measureThinVolumes = async (pve: PveReader, node: string): Promise<ReadonlyMap<string, number>> =>
  new Map(
    (await readReport(pve, node, 'thin')).flatMap(([name = '', size, percent]) =>
      areNumbers(size, percent) ? [[name, Math.round((Number(size) * Number(percent)) / 100)] as const] : [],
    ),
  )

/** The bytes in some directories of the root disk, by absolute path. For a mount point: those that the mount covers. */
export const measureRootDisk = async (pve: PveReader, node: string): Promise<ReadonlyMap<string, number>> =>
  new Map(
    (await readReport(pve, node, 'root')).flatMap(([bytes, path]) =>
      areNumbers(bytes) ? [[`/${path}`, Number(bytes)] as const] : [],
    ),
  )
