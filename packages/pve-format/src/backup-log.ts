/** One guest's result in a backup task. `line` is the line of the log that explains a failure. */
export type GuestBackupResult = {
  vmid: number
  isOk: boolean
  line?: string
  /** Further lines, if the cause does not follow from `line` alone. */
  excerpt?: readonly string[]
}
export type BackupLog = { storage: string | null; results: GuestBackupResult[] }

const maxLineLength = 400

/** Picks the evidence from the part of the log that is about one failed guest. */
type PickEvidence = (part: readonly string[]) => Pick<GuestBackupResult, 'line' | 'excerpt'>

/** Reads the results of a vzdump task from its log (pve-manager: PVE/VZDump.pm, exec_backup). */
export function parseBackupLog(lines: Iterable<string>, pick: PickEvidence = () => ({})): BackupLog {
  const results = new Map<number, GuestBackupResult>()
  let storage: string | null = null
  let selected: number[] = []
  let skipped: number[] = []
  let part: string[] = []
  let abort: string | null = null
  for (const line of lines) {
    const [, listed, options] = /^INFO: starting new backup job: vzdump((?: \d+)*)(.*)/.exec(line) ?? []
    const [, started] = /^INFO: Starting Backup of VM (\d+)/.exec(line) ?? []
    const [, done] = /^INFO: Finished Backup of VM (\d+)/.exec(line) ?? []
    const [, failed, reason = ''] = /^ERROR: Backup of VM (\d+) failed(?: - (.*))?/.exec(line) ?? []
    if (options !== undefined) {
      selected = numbersIn(listed ?? '')
      storage = / --storage ([A-Za-z][\w.-]*)/.exec(options.replaceAll(/'[^']*'/g, ''))?.[1] ?? null
    } else if (line.startsWith('INFO: skip external VMs:')) skipped = numbersIn(line)
    else if (started !== undefined) {
      part = [line]
      selected.push(Number(started))
    } else if (done !== undefined) results.set(Number(done), { vmid: Number(done), isOk: true })
    else if (failed !== undefined) {
      const { line: best = line, excerpt } = pick([...part.splice(0), line])
      results.set(Number(failed), {
        ...failure(Number(failed), (best === line && reason) || best),
        ...(excerpt && { excerpt }),
      })
    } else if (/^(?:ERROR: Backup job failed -|TASK ERROR:) /.test(line)) abort ??= line
    else part.push(line)
  }
  // A task that is aborted, for example by its hook script, never reaches the remaining guests.
  if (abort !== null)
    for (const vmid of selected)
      if (!results.has(vmid) && !skipped.includes(vmid)) results.set(vmid, failure(vmid, abort))
  // A task that cannot use its storage ends before it logs its command.
  storage ??= /\bstorage '([A-Za-z][\w.-]*)'/.exec(abort ?? '')?.[1] ?? null
  return { storage, results: [...results.values()] }
}

const failure = (vmid: number, line: string): GuestBackupResult => ({
  vmid,
  isOk: false,
  line: line
    .replace(/^(?:INFO|ERROR|TASK ERROR): /, '')
    .slice(0, maxLineLength)
    .trim(),
})

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number)
