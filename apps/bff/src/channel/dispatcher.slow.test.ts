import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  commandRisk,
  commandText,
  describeManualAct,
  dispatcherArguments,
  pveServices,
  shellCommandNames,
  commandTimeoutSec,
  type ShellCommand,
} from '@steward/runbooks'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { dispatcherDigest, dispatcherScript } from './dispatcher.ts'
import { sampleCorosyncConf, fakeNode, sampleInterfacesFile, sampleCommands, type FakeNode } from './testing/node.ts'

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')

const ask: FakeNode['ask'] = (line, options) => node.ask(line, options)
const send = (command: ShellCommand) => node.send(command)

/** The programs that the dispatcher's own commands call before they refuse to act. */
const asked =
  /^(pvesm status --storage |lvs --noheadings -o segtype |apt-get -q -o APT::Update::Error-Mode=any update$|apt-get -s |pct exec 108 -- \/bin\/sh -s -- |systemctl is-active steward-upgrade$)/

const all: readonly ShellCommand[] = Object.values(sampleCommands).flat()
/** The fixed prefixes of the accepted commands, as the script lists them. */
const taken = [...dispatcherScript.matchAll(/^ {2}'([^']+)'\*?\) /gm)].map((found) => found[1] ?? '')

describe('the list of allowed commands', () => {
  test('is the same in the dispatcher and in the runbooks', () => {
    expect(Object.keys(sampleCommands).toSorted()).toEqual([...shellCommandNames].toSorted())
    const beginnings = all.map((command) => {
      const line = dispatcherArguments(command).join(' ')
      const fits = taken.filter((begin) => (begin.endsWith(' ') ? line.startsWith(begin) : line === begin))
      expect(fits, line).toHaveLength(1)
      return fits[0]
    })
    expect(new Set(beginnings)).toEqual(new Set(taken))
    expect(taken.length).toBeGreaterThan(20)
  })

  test.each(all.map((command) => [dispatcherArguments(command).slice(0, 4).join(' ').slice(0, 60), command] as const))(
    '%s is not refused, and runs exactly these words',
    (_, command) => {
      const { status } = send(command)
      expect(status).not.toBe(126)
      const words = dispatcherArguments(command).join(' ').replace(' /etc/ssh', ` ${node.root}/etc/ssh`)
      const run = words.replace(' /etc/pve', ` ${node.root}/etc/pve`)
      const isProgram =
        /^(qm|pct|pvecm|ha-manager|systemctl|journalctl|corosync-cfgtool|ssh-keygen|chronyc|timedatectl|zfs|zpool) /.test(
          run,
        )
      if (['container-trim', 'packages-clean', 'zfs-datasets'].includes(command.name))
        expect(node.calls().join(' && ')).toBe(commandText(command))
      else if (command.name === 'space-report') expect(node.calls()[0]).toMatch(/^(lvs|zfs list|unshare -m) /)
      else if (isProgram) expect(node.calls()).toEqual([run])
      else for (const call of node.calls()) expect(call).toMatch(asked)
    },
  )

  test('has the same services on both sides', () => {
    for (const service of pveServices) expect(send({ name: 'service-state', service }).status).toBe(0)
    const inScript = /service\(\) \{\n {2}case \$1 in\n([\s\S]*?) {4}\*\)/.exec(dispatcherScript)?.[1] ?? ''
    expect(new Set(inScript.match(/[a-z-]+/g))).toEqual(new Set(pveServices))
  })

  test('contains only words that a user can type in a shell', () => {
    for (const command of all)
      expect(spawnSync('sh', ['-n'], { input: commandText(command) }).stderr.toString(), commandText(command)).toBe('')
  })

  test('is one line of printable characters, with a warning if it is risky', () => {
    for (const command of all) {
      expect(commandText(command)).toMatch(/^[ -~]+$/)
      const { risk } = describeManualAct({ kind: 'shell', node: 'attic', command })
      expect(risk === null && commandRisk(command) === 'risky', command.name).toBe(false)
    }
  })

  test.each(['sh', 'bash'])('writes the exact text of a file in %s', (shell) => {
    const content = `#cloud-config\n\tit's "$HOME" \`id\` !! 100%s \\n \\c 时区1 😀\n\nSTEWARD\n`
    const line = commandText({
      name: 'snippet-write',
      storage: 'local',
      file: 'steward-a.yaml',
      digest: 'none',
      content,
    })
    expect(line).toMatch(/^[ -~]+$/)
    const input = `pvesm() { echo ${shell}.yaml; }\n${line}\ncat ${shell}.yaml`
    expect(spawnSync(shell, { input, cwd: node.root, encoding: 'utf8' }).stdout).toBe(content)
  })

  test('gets more time from Steward than from the dispatcher', () => {
    for (const command of all) {
      const begin = dispatcherArguments(command).join(' ')
      const row = dispatcherScript.split('\n').find((line) => {
        const [, taken] = /^ {2}'([^']+)'/.exec(line) ?? []
        return taken !== undefined && (taken.endsWith(' ') ? begin.startsWith(taken) : begin === taken)
      })
      expect(commandTimeoutSec(command), begin).toBeGreaterThan(
        Number(/ (?:run|in_guest) (\d+) /.exec(row ?? '')?.[1] ?? 60),
      )
    }
  })

  test('accepts no argument of another kind', () => {
    expect(() => dispatcherArguments({ name: 'guest-unlock', kind: 'qemu', vmid: 1.5 })).toThrow()
    expect(() => dispatcherArguments({ name: 'pvecm-delnode', node: '-f' })).toThrow()
    expect(() => dispatcherArguments({ name: 'qdevice-setup', address: '--force' })).toThrow()
    for (const content of ['post-up id\n', '# ${self}\n', '% import os\n', 'auto a\\\n', 'auto vmbr1', 'auto a\r\n'])
      expect(
        () => dispatcherArguments({ name: 'interfaces-append', digest: '0'.repeat(64), content }),
        content,
      ).toThrow()
  })
})

describe('a command that runs', () => {
  test('keeps its exit status and output, and its start and end are logged', () => {
    node.program('pct', 'echo "no lock found trying to remove any lock" >&2; exit 25')
    expect(ask('pct unlock 108')).toEqual({ status: 25, out: 'no lock found trying to remove any lock\n', err: '' })
    expect(node.syslog()).toBe(
      '-t steward -p auth.info -- runs: pct unlock 108\n-t steward -p auth.info -- ended with 25: pct unlock 108\n',
    )
  })

  test('gets neither the caller’s environment nor any input', () => {
    node.program('pvecm', 'env; cat; pwd >/dev/null; umask')
    const env = {
      PATH: '/tmp',
      LD_PRELOAD: '',
      IFS: 'x',
      ENV: '/nowhere/x',
      BASH_ENV: '/nowhere/x',
      SECRET: '1',
      LC_ALL: 'zh_CN',
    }
    const { out } = ask('pvecm status', { env, input: 'typed' })
    const seen = out.split('\n').filter((line) => line !== '' && !/^(PWD|_|SHLVL|OLDPWD)=/.test(line))
    expect(seen.toSorted()).toEqual([
      '0077',
      'HOME=/root',
      'LC_ALL=C',
      expect.stringMatching(/^PATH=.*:\/usr\/bin:\/bin$/),
    ])
  })

  test('is ended with its child processes when it hangs', () => {
    node.change('run 20 pvecm status', 'run 1 pvecm status')
    node.program('pvecm', 'sleep 300 & echo $!; sleep 300')
    const { status, out } = ask('pvecm status')
    expect(status).toBe(124)
    // The process is gone, or is a zombie that its parent has not reaped yet.
    expect(spawnSync('ps', ['-o', 'stat=', '-p', out.trim()]).stdout.toString()).toMatch(/^Z|^$/)
  })

  test('with too much output is cut', () => {
    node.program('pvecm', 'exec yes flood')
    const { status, out } = ask('pvecm status')
    expect(out.length).toBe(65_536)
    expect(status).not.toBe(0)
  })

  test('works without a syslog', () => {
    node.change('logger -t', 'no-such-program -t')
    expect(ask('pvecm status')).toMatchObject({ status: 0, out: 'pvecm says hello\n', err: '' })
  })
})

test('reports its own digest, which Steward compares', () => {
  expect(send({ name: 'dispatcher-digest' }).out.slice(0, 64)).toBe(dispatcherDigest)
})

test("shows APT's sources, but no credentials beside them", () => {
  const { status, out } = send({ name: 'apt-sources' })
  expect(status).toBe(0)
  expect(out).toContain('download.proxmox.com')
  expect(out).not.toContain('never-shown')
})

describe('the folder of a removed node', () => {
  const config = '/etc/pve/nodes/gone/qemu-server/100.conf'
  const listed = () => /digest ([0-9a-f]{64})\n$/.exec(send({ name: 'ghost-list', node: 'gone' }).out)?.[1] ?? ''

  test('is listed, and removed only if it is still as listed, with a copy kept', () => {
    node.write(config, 'cores: 2\n')
    const { out } = send({ name: 'ghost-list', node: 'gone' })
    expect(out).toContain(`${sha256('cores: 2\n')}  ${config}\n`)
    const digest = listed()
    node.write('/etc/pve/nodes/gone/lxc/101.conf', 'cores: 1\n')
    expect(send({ name: 'ghost-remove', node: 'gone', digest })).toMatchObject({ status: 1, out: '' })
    expect(node.has(config)).toBe(true)
    expect(send({ name: 'ghost-remove', node: 'gone', digest: listed() }).status).toBe(0)
    expect(node.has('/etc/pve/nodes/gone')).toBe(false)
    const kept = spawnSync('tar', ['-xOf', `${node.root}/var/backups/steward-node-gone.tar`, 'gone/lxc/101.conf'])
    expect(kept.stdout.toString()).toBe('cores: 1\n')
  })

  test.each([
    ['no copy could be made', () => node.program('tar', 'exit 1')],
    ['is this very node', () => node.program('uname', 'echo gone')],
    ['is a member', () => node.write('/etc/pve/corosync.conf', sampleCorosyncConf.replace('barn', 'gone'))],
  ])('stays although it is as listed, with the message "%s"', (message, change) => {
    node.write(config, 'cores: 2\n')
    const digest = listed()
    change()
    expect(send({ name: 'ghost-remove', node: 'gone', digest }).err).toContain(message)
    expect(node.has(config)).toBe(true)
  })

  test('can be removed when it is empty', () => {
    node.write('/etc/pve/nodes/gone/.x', '')
    spawnSync('rm', [`${node.root}/etc/pve/nodes/gone/.x`])
    expect(send({ name: 'ghost-remove', node: 'gone', digest: listed() }).status).toBe(0)
    expect(node.has('/etc/pve/nodes/gone')).toBe(false)
  })

  test('stays if the node is a member, or if the members are not known', () => {
    node.write('/etc/pve/nodes/attic/qemu-server/100.conf', '')
    expect(send({ name: 'ghost-list', node: 'attic' }).err).toContain('attic is a member')
    node.write(config, '')
    node.write('/etc/pve/corosync.conf', '')
    expect(send({ name: 'ghost-list', node: 'gone' }).err).toContain('members of the cluster cannot be read')
  })

  test('is listed with the same digest by the command that a user types', () => {
    node.write(config, 'cores: 2\n')
    const typed = commandText({ name: 'ghost-list', node: 'gone' }).replace('/etc/pve', `${node.root}/etc/pve`)
    const { stdout } = spawnSync('sh', ['-c', `${typed} | sed "s|${node.root}||"`])
    expect(sha256(stdout.toString())).toBe(listed())
  })
})

describe('the key of a node', () => {
  const file = '/etc/pve/priv/authorized_keys'
  const keys = 'ssh-rsa AAAA root@gone\nssh-rsa BBBB root@gone-2\nssh-rsa CCCC root@attic\n'

  test('is removed alone, once the node is no longer a member', () => {
    node.write(file, keys)
    expect(send({ name: 'ghost-keys', node: 'gone' }).out).toBe('ssh-rsa AAAA root@gone\n')
    expect(send({ name: 'ghost-keys-remove', node: 'gone' }).status).toBe(0)
    expect(node.read(file)).toBe(keys.replace('ssh-rsa AAAA root@gone\n', ''))
    expect(send({ name: 'ghost-keys', node: 'gone' })).toMatchObject({ status: 0, out: '' })
    expect(send({ name: 'ghost-keys-remove', node: 'attic' }).err).toContain('attic is')
  })

  test('stays without quorum', () => {
    node.write(file, keys)
    node.write('/etc/pve/.members', '')
    expect(send({ name: 'ghost-keys-remove', node: 'gone' }).err).toContain('no quorum')
    expect(node.read(file)).toBe(keys)
  })

  test('stays if no other key would remain', () => {
    node.write(file, 'ssh-rsa AAAA root@gone\n')
    expect(send({ name: 'ghost-keys-remove', node: 'gone' }).status).toBe(1)
    expect(node.read(file)).toBe('ssh-rsa AAAA root@gone\n')
  })
})

describe('corosync.conf', () => {
  const file = '/etc/pve/corosync.conf'
  const next = sampleCorosyncConf
    .replace('config_version: 3', 'config_version: 4')
    .replace('quorum_votes: 1', 'quorum_votes: 2')
  const replace = (digest: string, content: string) => send({ name: 'corosync-replace', digest, content })

  test('is replaced by a higher version, and the earlier file is kept', () => {
    expect(replace(sha256(sampleCorosyncConf), next).status).toBe(0)
    expect(node.read(file)).toBe(next)
    expect(node.read(`${file}.bak`)).toBe(sampleCorosyncConf)
    expect(node.has(`${file}.new`)).toBe(false)
  })

  test.each([
    ['a member that has left', next.replace(/ {2}node \{\n {4}name: barn[^}]*\}\n/, '')],
    ['another address', next.replace('192.0.2.2', 'fd00::2')],
    ['a second link', next.replaceAll(/ring0_addr: 192.0.2.(\d)\n/g, '$&    ring1_addr: 198.51.100.$1\n')],
    [
      'a priority of a second link',
      next.replace('  ip_version', '  interface {\n    linknumber: 1\n    knet_link_priority: 10\n  }\n  ip_version'),
    ],
    ['the former name of a link’s number', next.replace('linknumber', 'ringnumber')],
    ['a switch of votequorum', next.replace('votequorum\n', 'votequorum\n  wait_for_all: 1\n')],
    ['comments', `# by hand\n${next}`],
  ])('may follow with %s', (_, content) => {
    expect(content).not.toBe(next)
    expect(replace(sha256(sampleCorosyncConf), content)).toMatchObject({ status: 0, err: '' })
    expect(node.read(file)).toBe(content)
  })
})

describe('/etc/network/interfaces', () => {
  const file = '/etc/network/interfaces'
  const more = '\n# a second bridge\nauto vmbr1\niface vmbr1 inet static\n\taddress 192.0.2.2/24\n\tbridge-ports none\n'
  const append = (digest: string, content: string) => send({ name: 'interfaces-append', digest, content })

  test('gets the new lines at its end, and the earlier file is kept', () => {
    expect(append(sha256(sampleInterfacesFile), more).status).toBe(0)
    expect(node.read(file)).toBe(sampleInterfacesFile + more)
    expect(node.read(`${file}.bak`)).toBe(sampleInterfacesFile)
  })

  test('stays if it has changed, or if changes wait for the next reload', () => {
    expect(append('0'.repeat(64), more).err).toContain('changed meanwhile')
    node.write(`${file}.new`, sampleInterfacesFile)
    expect(append(sha256(sampleInterfacesFile), more).err).toContain('wait for the next reload')
    expect(node.read(file)).toBe(sampleInterfacesFile)
  })

  test.each(['post-up id', 'up id', 'source /tmp/x', '# ${__import__("os")}', '<% x %>', '% x', 'address 1;id'])(
    'refuses lines such as %s from every sender',
    (line) => {
      const input = `auto vmbr1\n${line}\n`
      const { status } = ask(`interfaces append ${sha256(sampleInterfacesFile)} ${input.length}`, { input })
      expect(status).toBe(1)
      expect(node.read(file)).toBe(sampleInterfacesFile)
    },
  )
})
