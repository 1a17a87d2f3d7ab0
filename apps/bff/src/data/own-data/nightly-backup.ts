import { randomBytes } from 'node:crypto'
import { stat } from 'node:fs/promises'
import type { BackupCopy, NightlyBackup } from '@steward/contracts'
import PQueue from 'p-queue'
import type { Config } from '../../config.ts'
import { errorMessageOf } from '../../runtime/app-error.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import type { Log } from '../../runtime/log.ts'
import { sqliteConnectionOf, type Database } from '../store/database.ts'
import { writeOrDefer } from '../store/deferred-writes.ts'
import { fileProblemOf } from '../store/file-errors.ts'
import type { SecretCipher } from '../store/secret-cipher.ts'
import { jsonSetting, saveSettingText } from '../store/tables/settings.ts'
import { addNightlyBackup, listNightlyBackups } from './backup-directory.ts'
import { isBackupDue, nextBackupDueMs } from './backup-schedule.ts'
import { readShare, type NetworkShare } from './network-share.ts'
import type { BackupPassword } from '../store/backup/remove-secrets.ts'

export type NightlyBackups = {
  read(): Promise<NightlyBackup>
  failure(): NightlyBackup['failure']
  /** The network share that the last backup was written to, with its time. */
  share(): SharedCopy | null
  /**
   * Sets the backup password and writes a backup with it. Null disables nightly backups but keeps the existing files.
   */
  setPassword(password: BackupPassword | null): Promise<void>
  /** Whether backups are on, but root@pam has not chosen their password. */
  isIncomplete(): boolean
  /** Whether that is because a release before 0.14 stored the password. */
  isPasswordOutdated(): boolean
  runNow(): Promise<void>
  runIfDue(): Promise<void>
}

type Deps = {
  clock: Clock
  log: Log
  database: Database
  seal: SecretCipher
  config: Pick<Config, 'dataDir' | 'keyFile' | 'backupDir'>
}
export type SharedCopy = NetworkShare & { at: number }
type State = {
  id: string
  failure: NightlyBackup['failure']
  share?: SharedCopy | null
  /** Missing for a password from a release that did not record who chose it. */
  isComplete?: boolean
}

const passwordKey = 'backup-password'
const retryMs = 3_600_000
/**
 * Timeouts after which the backup directory counts as hung: one for writing a backup, one for listing backups on the
 * page.
 */
const writeLimitMs = 3_600_000
const readLimitMs = 10_000

/**
 * Steward's nightly backup of its own data. Only asynchronous calls touch the directory, which may be a hung network
 * share.
 */
export async function createNightlyBackups({ clock, log, database, seal, config }: Deps): Promise<NightlyBackups> {
  const stored = jsonSetting<State>(database, 'nightly-backup')
  let state = (await stored.read()) ?? { id: randomBytes(4).toString('hex'), failure: null }
  const row = await database.selectFrom('settings').select('value').where('key', '=', passwordKey).executeTakeFirst()
  let password = row ? seal.open(row.value, passwordKey) : null
  const directory = { path: config.backupDir, id: state.id }
  const turns = new PQueue({ concurrency: 1 })
  /** Null until the directory has been read. */
  let last: { atMs: number; monotonicMs: number | null } | 'none' | null = null
  let failedMs: number | null = null
  let busySince: { at: number; monotonicMs: number } | null = null
  let reading: Promise<Pick<NightlyBackup, 'copies' | 'isOnDataDisk'>> | null = null

  const inTurn = (work: () => Promise<void>) =>
    turns.add(() => {
      busySince = { at: unixSeconds(clock), monotonicMs: clock.monotonic() }
      return work().finally(() => (busySince = null))
    })

  function currentFailure(): State['failure'] {
    if (busySince === null || clock.monotonic() - busySince.monotonicMs < writeLimitMs) return state.failure
    return {
      at: busySince.at,
      problem: 'other',
      message: `The directory ${directory.path} does not respond. Check its mount.`,
    }
  }

  /** One read at a time: each call that hangs takes one of Node's few threads. */
  async function readDirectory() {
    const read = async () => ({ copies: await copies(), isOnDataDisk: await isOnDataDisk() })
    reading ??= read().finally(() => (reading = null))
    const done = new AbortController()
    const late = clock.sleep(readLimitMs, done.signal).then(() => ({ copies: [], isOnDataDisk: false }))
    return Promise.race([reading, late]).finally(() => done.abort())
  }

  async function setFailure(failure: State['failure']) {
    if (failure === null && state.failure === null) return
    state = { ...state, failure }
    await writeOrDefer(database, 'nightly-backup', () => stored.save(state))
  }

  async function run() {
    if (password === null) return
    const started = { atMs: clock.now(), monotonicMs: clock.monotonic() }
    try {
      await addNightlyBackup(config, directory, unixSeconds(clock), {
        password,
        isComplete: state.isComplete === true,
        live: sqliteConnectionOf(database),
      })
    } catch (error) {
      failedMs = started.monotonicMs
      log.error({ cause: errorMessageOf(error) }, 'the nightly backup failed')
      const problem = fileProblemOf(error, directory.path) ?? 'other'
      return setFailure({ at: unixSeconds(clock), problem, message: errorMessageOf(error) })
    }
    last = started
    failedMs = null
    const share = await readShare(directory.path)
    state = { ...state, failure: null, share: share && { ...share, at: unixSeconds(clock) } }
    await writeOrDefer(database, 'nightly-backup', () => stored.save(state))
  }

  /** A directory that cannot be read has no copies to show; the next backup reports the cause. */
  const copies = async (): Promise<BackupCopy[]> =>
    (await listNightlyBackups(directory).catch(() => [])).map(({ name, at, bytes }) => ({ name, at, bytes }))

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
    if (directory.path.startsWith(`${config.dataDir}/`) && !(await deviceOf(directory.path))) return true
    return (await deviceOf(directory.path)) === (await deviceOf(config.dataDir))
  }

  return {
    read: async () => ({
      isOn: password !== null,
      isComplete: state.isComplete === true,
      dueAt: nextBackupDueMs(clock.now()) / 1000,
      folder: directory.path,
      ...(await readDirectory()),
      failure: currentFailure(),
    }),
    failure: currentFailure,
    isIncomplete: () => password !== null && !state.isComplete,
    isPasswordOutdated: () => password !== null && state.isComplete === undefined,
    share: () => state.share ?? null,
    setPassword: (next) =>
      inTurn(async () => {
        const saved = { ...state, isComplete: next?.isComplete ?? false }
        // Together, so that no crash leaves another user's password with root's flag.
        await database.transaction().execute(async (transaction) => {
          await jsonSetting<State>(transaction, 'nightly-backup').save(saved)
          await saveSettingText(transaction, passwordKey, next && seal.seal(next.password, passwordKey))
        })
        state = saved
        password = next?.password ?? null
        await (next === null ? setFailure(null) : run())
      }),
    runNow: () => inTurn(run),
    runIfDue: () =>
      inTurn(async () => {
        if (password !== null && (await isDue())) await run()
      }),
  }
}

const deviceOf = async (path: string) => (await stat(path).catch(() => null))?.dev
