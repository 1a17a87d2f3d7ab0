/** Builds a validator that keeps the named search parameters, as short strings, and ignores all others. */
const pickedUpTo =
  (maxLength: number) =>
  <Name extends string>(...names: readonly Name[]) =>
  (search: Record<string, unknown>): { [N in Name]?: string } => {
    const found: { [N in Name]?: string } = {}
    for (const name of names) {
      const value = search[name]
      if (typeof value === 'string' && value !== '' && value.length <= maxLength) found[name] = value
    }
    return found
  }
const picked = pickedUpTo(200)

export const guestsSearch = picked('q', 'state', 'node', 'tag', 'pool', 'kind', 'sort', 'group')
export const activitySearch = picked('q', 'state', 'node', 'type', 'user', 'guest', 'sort')
export const nodesSearch = picked('q', 'state', 'sort')
export const storageSearch = picked('q', 'state', 'node', 'kind', 'content', 'sort', 'group')
export const storageContentSearch = picked('q', 'content', 'guest', 'sort', 'span', 'days', 'do')
/** `id`: the schedule to edit. The others are the initial values of a new one; lists have commas. */
export const scheduleSearch = pickedUpTo(2000)('id', 'action', 'vmids', 'nodes', 'guests', 'applications')
export type ScheduleSearch = ReturnType<typeof scheduleSearch>
/** `edit`: the job whose editor is open. */
export const backupsSearch = picked('edit')
export const firstBackupSearch = picked('storage', 'vmid')
/** `path`: a directory in the backup, in base64. */
export const backupFilesSearch = pickedUpTo(5500)('node', 'volume', 'path')
export const findingsSearch = picked('q', 'severity', 'state', 'area', 'id')
/** `edit`: the setting whose row is open. */
export const guestSearch = picked('tab', 'span', 'days', 'edit', 'from', 'port', 'application')
/** `at`: the past time (Unix seconds) at which the guest was slow. */
export const diagnoseSearch = picked('symptom', 'at', 'timeframe')
/** `replace`: the setting that is chosen again, such as `dev0`. */
export const attachSearch = picked('kind', 'replace')
/** `unit` and `q` belong to the log, `at` (Unix seconds) to the log and the charts. `replace` names a disk. */
export const nodeSearch = picked('tab', 'span', 'days', 'unit', 'q', 'at', 'show', 'replace')
/** `view`: `screen`, `text` or a serial port. */
export const consoleSearch = picked('view')
export const historySearch = picked('days', 'q')
/** `older` and `newer`: what is compared; `all`: also settings that are the same, or Steward's own. */
export const versionsSearch = picked('id', 'part', 'older', 'newer', 'all')
/** `openid`: the response of an OpenID provider. */
export const signInSearch = (given: Record<string, unknown>) => ({
  ...picked('cluster')(given),
  ...pickedUpTo(2000)('from')(given),
  ...pickedUpTo(8000)('openid')(given),
})
export const clusterSettingsSearch = picked('do')
/** `needs`: the access inside containers that the linking page has missed. */
export const sshAccessSearch = picked('needs')
export const runsSearch = picked('do', 'q')
/** The code that a tablet shows, from its QR code. */
export const boardsSearch = picked('code')
/** `from`: a template whose settings the form starts with; `given`: further first values, as JSON. */
export const runFormSearch = pickedUpTo(2000)('runbook', 'vmid', 'from', 'draft', 'step', 'given')
/** The length limit is high because a plan for many guests lists each of them. */
export const planSearch = pickedUpTo(12_000)('runbook', 'input', 'action', 'guests', 'perNode', 'word', 'continues')
