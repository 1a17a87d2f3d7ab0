import { spawn } from 'node:child_process'
import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../../testing/listen.ts'

/** The `upsd` on the PATH is a script that exits unless /etc/nut/nut.conf enables the server. */
const programs = '/lib/nut'

/** Starts Debian's NUT server on loopback, with a device whose values the test sets. */
export async function startNutServer(initial: Record<string, string>) {
  const directory = mkdtempSync(join(tmpdir(), 'nut-'))
  const port = await freePort()
  function set(values: Record<string, string>) {
    const lines = Object.entries(values).map(([name, value]) => `${name}: ${value}\n`)
    writeFileSync(join(directory, 'next'), lines.join(''))
    renameSync(join(directory, 'next'), join(directory, 'values.seq'))
  }
  set(initial)
  const files = {
    'ups.conf': `pollinterval = 1\n[rack]\ndriver = dummy-ups\nport = values.seq\n`,
    'upsd.conf': `LISTEN 127.0.0.1 ${port}\n`,
    'upsd.users': '',
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text, { mode: 0o600 })
  const env = { NUT_CONFPATH: directory, NUT_STATEPATH: directory, NUT_ALTPIDPATH: directory }
  const start = (program: string, ...args: string[]) =>
    spawn(join(programs, program), ['-F', '-u', userInfo().username, ...args], { env, stdio: 'ignore' })
  const driver = start('dummy-ups', '-a', 'rack')
  const server = start('upsd')
  return {
    port,
    set,
    stopDriver: () => driver.kill(),
    stop() {
      for (const child of [driver, server]) child.kill('SIGKILL')
      rmSync(directory, { recursive: true, force: true })
    },
  }
}
