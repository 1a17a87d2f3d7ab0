import { randomBytes } from 'node:crypto'
import { stat } from 'node:fs/promises'
import type { BackupCopy, NightlyBackup } from '@steward/contracts'
import PQueue from 'p-queue'
import { messageOf } from '../app-error.ts'
import { seconds, type Clock } from '../clock.ts'
import type { Config } from '../config.ts'
import type { Log } from '../log.ts'
import { connectionOf, type Database } from '../store/database.ts'
import { writeOrDefer } from '../store/deferred-writes.ts'
import { fileProblemOf } from '../store/file-errors.ts'
import type { Seal } from '../store/seal.ts'
import { jsonSetting, saveText } from '../store/settings.ts'
import { addCopy, listCopies } from './backup-folder.ts'
import { isBackupDue } from './backup-schedule.ts'

export type NightlyBackups = {
  read(): Promise<NightlyBackup>
  failure(): NightlyBackup['failure']
  /** Also writes a backup with the new password. Null turns the backups off and keeps the copies. */
  setPassword(password: string | null): Promise<void>
  runNow(): Promise<void>
  runIfDue(): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  database: Database
  seal: Seal
  config: Pick<Config, 'dataDir' | 'keyFile' | 'backupDir'>
}
type State = { id: string; failure: NightlyBackup['failure'] }

const passwordKey = 'backup-password'
const retryMs = 3_600_000

/** Steward's backup of itself. Only asynchronous calls touch the folder, which may be a share that hangs. */
export async function createNightlyBackups({ clock, log, database, seal, config }: Deps): Promise<NightlyBackups> {
  const stored = jsonSetting<State>(database, 'nightly-backup')
  let state = (await stored.read()) ?? { id: randomBytes(4).toString('hex'), failure: null }
  const row = await database.selectFrom('settings').select('value').where('key', '=', passwordKey).executeTakeFirst()
  let password = row ? seal.open(row.value, passwordKey) : null
  const folder = { path: config.backupDir, id: state.id }
  const turns = new PQueue({ concurrency: 1 })
  /** Null until the folder has been read. */
  let last: { atMs: number; monotonicMs: number | null } | 'none' | null = null
  let failedMs: number | null = null

  async function setFailure(failure: State['failure']) {
    if (failure === null && state.failure === null) return
    state = { ...state, failure }
    await writeOrDefer(database, 'nightly-backup', () => stored.save(state))
  }

  async function run() {
    if (password === null) return
    const started = { atMs: clock.now(), monotonicMs: clock.monotonic() }
    try {
      await addCopy(config, folder, seconds(clock), { password, live: connectionOf(database) })
    } catch (error) {
      failedMs = started.monotonicMs
      log.error({ cause: messageOf(error) }, 'the nightly backup failed')
      const problem = fileProblemOf(error, folder.path) ?? 'other'
      return setFailure({ at: seconds(clock), problem, message: messageOf(error) })
    }
    last = started
    failedMs = null
    await setFailure(null)
  }

  /** A folder that cannot be read has no copies to show; the next backup reports the cause. */
  const copies = async (): Promise<BackupCopy[]> =>
    (await listCopies(folder).catch(() => [])).map(({ name, at, bytes }) => ({ name, at, bytes }))

  async function isDue(): Promise<boolean> {
    if (state.failure) return failedMs === null || clock.monotonic() - failedMs >= retryMs
    if (last === null) {
      const [newest] = await copies()
      last = newest ? { atMs: newest.at * 1000, monotonicMs: null } : 'none'
    }
    if (last === 'none') return true
    const elapsedMs = last.monotonicMs === null ? null : clock.monotonic() - last.monotonicMs
    return isBackupDue({ atMs: last.atMs, elapsedMs }, clock.now())
  }

  async function isOnDataDisk(): Promise<boolean> {
    if (folder.path.startsWith(`${config.dataDir}/`) && !(await deviceOf(folder.path))) return true
    return (await deviceOf(folder.path)) === (await deviceOf(config.dataDir))
  }

  return {
    read: async () => ({
      isOn: password !== null,
      folder: folder.path,
      isOnDataDisk: await isOnDataDisk(),
      copies: await copies(),
      failure: state.failure,
    }),
    failure: () => state.failure,
    setPassword: (next) =>
      turns.add(async () => {
        await stored.save(state)
        await saveText(database, passwordKey, next === null ? null : seal.seal(next, passwordKey))
        password = next
        await (next === null ? setFailure(null) : run())
      }),
    runNow: () => turns.add(run),
    runIfDue: () =>
      turns.add(async () => {
        if (password !== null && (await isDue())) await run()
      }),
  }
}

const deviceOf = async (path: string) => (await stat(path).catch(() => null))?.dev
