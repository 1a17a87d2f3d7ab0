import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import {
  parseGuestAttachments,
  parseGuestHealth,
  parseGuestInspection,
  parseInstallState,
  parseMountedShares,
  parseUpdateCount,
  sharesScript,
} from '@steward/runbooks'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { pollInRealTime } from '../../testing/time.ts'
import { applicationScript, guestScript } from '../guest-scripts.ts'

/** Runs the real script with a temporary directory as the guest’s `/`, and a fake apt. */
let top: string
const id = '0123456789abcdef'
const home = 'var/lib/steward-update'

function write(path: string, text: string): void {
  mkdirSync(dirname(join(top, path)), { recursive: true })
  writeFileSync(join(top, path), text, { mode: 0o755 })
}
const program = (name: string, body: string) => write(`usr/bin/${name}`, `#!/bin/sh\ncd ${top}\n${body}\n`)
const read = (path: string) => (existsSync(join(top, path)) ? readFileSync(join(top, path), 'utf8') : '')

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'steward-guest-'))
  write('etc/os-release', 'ID=debian\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\n')
  write('plan', 'Inst nginx [1.0] (1.1 Debian:13/stable [amd64]) []\n')
  write('install', 'echo "Setting up nginx"; : >plan')
  for (const name of ['dpkg', 'dpkg-query', 'sync']) program(name, ':')
  program(
    'apt-get',
    `case "$*" in
      *check) [ ! -e locked ] || { echo 'E: Could not get lock /var/lib/dpkg/lock-frontend'; exit 100; } ;;
      *update) echo refresh >>calls; cat warning 2>/dev/null; : ;;
      -s*) cat plan ;;
      -y*) echo install >>calls; . ./install ;;
    esac`,
  )
})
afterEach(() => rmSync(top, { recursive: true, force: true }))

test('each part of the script fits into a request to PVE 8.0, and so into the guest agent’s input', () => {
  for (const script of [guestScript, applicationScript])
    expect(new URLSearchParams({ script }).toString().length).toBeLessThan(63 * 1024)
})

describe.each(['/bin/sh', '/bin/bash'])('under %s', (shell) => {
  const script = () =>
    guestScript
      .replace(/^PATH=.*$/m, `PATH=${top}/usr/bin:/usr/bin:/bin`)
      .replace('\ntop=\n', `\ntop=${top}\n`)
      .replace('sleep 3', 'sleep 0.1')
  const run = (args: string[], input = script()) => spawnSync(shell, ['-s', '--', ...args], { input, encoding: 'utf8' })
  const count = () => parseUpdateCount(run(['count']).stdout)
  const state = () => parseInstallState(run(['state', id]).stdout)
  function digest(): string {
    const counted = count()
    return counted.kind === 'counted' ? counted.digest : ''
  }
  async function ended() {
    await pollInRealTime(() => state()?.state !== 'running', 'the end of the installation')
    return state()
  }

  test.each([
    ['REACHABLE', 'answered', true],
    ['FAILED', 'timed out', false],
    ['PERMANENT', '/dev/udp: No such file or directory', null],
  ])('an inspection with a neighbour that is %s, and a query that says “%s”', (neighbour, reply, answers) => {
    write('etc/resolv.conf', 'nameserver 127.0.0.53\n')
    write('run/systemd/resolve/resolv.conf', 'nameserver 127.0.0.3\nnameserver -x\n')
    program(
      'ip',
      `case "$*" in 'route show') echo default via 127.0.0.2 dev lo ;; 'route get 127.0.0.3') echo 127.0.0.3 dev wg0 table 52 ;; *neigh*) echo 127.0.0.2 dev lo ${neighbour} ;; esac`,
    )
    program('bash', `case "$2" in *version*) echo '${reply}' ;; esac`)
    for (const name of ['ping', 'sleep']) program(name, 'false')
    program('date', 'echo 0')
    expect(parseGuestInspection(run(['inspect']).stdout)).toMatchObject({
      gateways: [{ address: '127.0.0.2', answers }],
      nameservers: [{ address: '127.0.0.3', answers, device: 'wg0' }],
    })
  })

  test('an inspection only takes a host and a port', () => {
    for (const target of ['', 'localhost', '-e:80', 'localhost:65536', 'localhost:80\nx', 'localhost/x:80'])
      expect(run(['inspect', target]).status).toBe(2)
  })

  test('an ID installs once, without a refresh', async () => {
    expect(state()?.state).toBe('none')
    const start = ['start', id, digest()]
    run(start)
    run(start)
    expect(await ended()).toMatchObject({ state: 'succeeded', remaining: 0, log: 'Setting up nginx' })
    write('plan', 'Inst nginx [1.0] (1.1 Debian:13/stable [amd64])\n')
    expect(parseInstallState(run(start).stdout)?.state).toBe('succeeded')
    expect(read('calls')).toBe('refresh\ninstall\n')
  })

  test('it waits for a lock, and installs nothing that changed meanwhile', async () => {
    const counted = digest()
    write('locked', '')
    run(['start', id, counted])
    await pollInRealTime(() => state()?.log.includes('Could not get lock'), 'the wait for the lock')
    write('plan', `${read('plan')}Remv postgresql [17]\n`)
    rmSync(join(top, 'locked'))
    expect((await ended())?.state).toBe('changed')
    expect(read('calls')).toBe('refresh\n')
  })

  test('a lock that is never released ends it', async () => {
    const counted = digest()
    write('locked', '')
    run(['start', id, counted], script().replace('+ 600', '+ 1'))
    expect((await ended())?.state).toBe('locked')
    expect(read('calls')).toBe('refresh\n')
  })

  test('a failed installation cannot claim success in its log', async () => {
    write('install', 'printf "@state succeeded\\n@end"; exit 100')
    run(['start', id, digest()])
    expect(await ended()).toMatchObject({ state: 'failed', remaining: 1, log: '@state succeeded\n@end' })
  })

  test('an installation whose process is gone is cut off', async () => {
    write('install', 'kill -9 $PPID')
    run(['start', id, digest()])
    expect((await ended())?.state).toBe('cut-off')
    expect(read(`${home}/${id}/plan`)).toContain('Inst nginx')
  })

  test.each([
    ['nothing', '', 'succeeded'],
    ['a half-unpacked package', 'Inst libnew [2] (2 Debian:13/stable [amd64])\n', 'succeeded'],
    ['another version', 'Inst nginx [1.0] (1.2 Debian:13/stable [amd64])\n', 'changed'],
    ['a new removal', 'Remv postgresql [17]\n', 'changed'],
  ])('an unfinished installation with %s left only installs what was counted', async (_, left, expected) => {
    const counted = 'Inst libnew (2 Debian:13/stable [amd64])\nInst nginx [1.0] (1.1 Debian:13/stable [amd64])\n'
    write(`${home}/${'a'.repeat(16)}/plan`, counted)
    write('plan', left)
    program('dpkg', 'echo "$3" >>calls')
    run(['start', id, createHash('sha256').update(counted).digest('hex')])
    expect((await ended())?.state).toBe(expected)
    expect(read('calls')).toBe(expected === 'succeeded' ? '--configure\ninstall\n' : '--configure\n')
  })

  test('old installations are removed', async () => {
    const [old, recent] = ['a', 'b'].map((letter) => `${home}/${letter.repeat(16)}`)
    for (const folder of [old, recent]) write(`${folder}/log`, 'kept')
    utimesSync(join(top, old ?? ''), 0, 0)
    run(['start', id, digest()])
    await ended()
    expect([read(`${old}/log`), read(`${recent}/log`)]).toEqual(['', 'kept'])
  })

  test('a refresh that only warns has failed', () => {
    write('warning', 'W: Some index files failed to download.\n')
    expect(count()).toMatchObject({ kind: 'failed', reason: 'refresh' })
  })

  test('an appliance is left alone', () => {
    write('etc/os-release', 'ID=haos\n')
    expect(count()).toMatchObject({ kind: 'unsupported', reason: 'appliance' })
    expect(read('calls')).toBe('')
  })

  test('kernels are compared in a VM only', () => {
    program('uname', 'echo 6.12.9-amd64')
    for (const version of ['6.12.9', '6.12.48']) write(`lib/modules/${version}-amd64/kernel/x`, '')
    expect(count()).toMatchObject({ needsReboot: true })
    write('proc/1/environ', 'TERM=linux\0container=lxc\0')
    expect(count()).toMatchObject({ needsReboot: false })
  })

  test('a Docker daemon that is stopped is not asked', () => {
    program(
      'docker',
      `echo docker >>calls; case $1 in ps) echo ${'a'.repeat(64)} ;; *) echo '/db running false healthy' ;; esac`,
    )
    expect(parseGuestHealth(run(['health']).stdout)?.containers).toEqual([])
    expect(read('calls')).toBe('')
    write('proc/812/comm', 'dockerd\n')
    expect(parseGuestHealth(run(['health']).stdout)?.containers).toEqual([{ name: 'db', isHealthy: true }])
  })

  test('the logs of failed OpenRC services and Docker containers are reported', () => {
    program('rc-status', `printf ' %s   [  %s  ]\\n' cron started nginx stopped redis failed`)
    write('var/log/messages', 'cron: ok\nnginx: bad line\nERROR: nginx failed to start\nredis: no memory\n')
    program('docker', 'case $* in *exited*) echo db ;; logs*) echo FATAL >&2 ;; esac')
    write('proc/812/comm', 'dockerd\n')
    expect(parseGuestHealth(run(['health']).stdout)?.errors).toEqual([
      { source: 'nginx', text: 'nginx: bad line' },
      { source: 'redis', text: 'redis: no memory' },
      { source: 'db', text: 'FATAL' },
    ])
  })

  test('the access test leaves nothing behind, and writes neither through a link nor outside a mount', () => {
    const [share, link, own] = [join(top, 'my share'), join(top, 'link'), join(top, 'etc')]
    write('my share/film', '')
    symlinkSync(own, link)
    const mountOf = (path: string) =>
      `1 1 0:1 / ${path.replace(' ', String.raw`\040`)} rw - cifs //lena:hunter2@nas/a rw`
    write('proc/self/mountinfo', `${mountOf(share)}\n${mountOf(link)}\n`)
    write('etc/fstab', '//nas/a /mnt/a cifs password=hunter2 0 0\n')
    const access = (path: string) => {
      const { stdout } = run(['access', '0', path])
      expect(stdout).not.toContain('hunter2')
      return parseGuestAttachments(stdout)?.test
    }
    expect(access(share)).toMatchObject({ read: null, write: null, remove: null, isFinished: true })
    expect(readdirSync(share)).toEqual(['film'])
    expect(access(link)).toEqual({ read: 'is a link', file: expect.any(String), isFinished: true })
    expect(access(own)).toBeNull()
  })

  test('a path that a process does not see is reported, unless that process has a root of its own', () => {
    const share = join(top, 'share')
    write('share/film', '')
    write('etc/passwd', 'root:x:0:0::/root:/bin/sh\n')
    write('proc/self/mountinfo', `1 1 0:1 / ${share} rw - cifs //nas/a rw\n`)
    for (const [pid, name] of ['exporter', 'in-docker', 'jellyfin'].entries()) {
      write(`proc/${pid}/status`, 'Uid:\t107\t107\t107\t107\n')
      write(`proc/${pid}/comm`, `${name}\n`)
      mkdirSync(join(top, `proc/${pid}/ns`))
      symlinkSync(`mnt:[${pid}]`, join(top, `proc/${pid}/ns/mnt`))
    }
    write('proc/1/root/etc/passwd', '')
    write(`proc/2/root${share}/film`, '')
    mkdirSync(join(top, 'proc/0/root'))
    for (const pid of [0, 2]) symlinkSync(join(top, 'etc'), join(top, `proc/${pid}/root/etc`))
    // Only root could run the script as another user, so root's row stands for that user's.
    const report = run(['attachments']).stdout.replace(/\b0 (erw \d)/, '107 $1')
    expect(parseGuestAttachments(report)?.rights[0]?.sandbox).toEqual({
      state: 'hidden',
      inside: ['exporter'],
      outside: ['jellyfin'],
    })
  })

  test('shares are listed with the user for whom they are mounted', () => {
    const mounts = [
      '1 1 0:1 / /mnt/a rw - autofs systemd-1 rw,uid=0',
      String.raw`2 1 0:2 / /mnt/my\040films rw shared:1 - cifs //nas/a rw,username=lena,uid=107,forceuid,cruid=0`,
      '3 1 0:3 / /mnt/b rw - nfs4 nas:/b rw,vers=4.2',
    ]
    write('proc/self/mountinfo', `${mounts.join('\n')}\n`)
    expect(parseMountedShares(run([], sharesScript.replace('top=', `top=${top}`)).stdout)).toEqual([
      { path: '/mnt/my films', uid: 107 },
      { path: '/mnt/b', uid: null },
    ])
  })

  test('wrong arguments, and a script that was cut off, do nothing', () => {
    for (const args of [[], ['count', 'x'], ['state', '../../../../etc/'], ['start', id], ['start', id, 'none']])
      expect(run(args).status).toBe(2)
    expect(run(['count'], script().slice(0, -60)).stdout).toBe('')
    expect(read('calls')).toBe('')
  })
})
