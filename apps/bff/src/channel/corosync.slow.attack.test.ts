import { createHash } from 'node:crypto'
import { rmSync, statSync } from 'node:fs'
import { hostname } from 'node:os'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { sampleCorosyncConf, fakeNode, renderMembersFile, type FakeNode } from './testing/node.ts'

/**
 * These tests write corosync.conf with a stolen Steward key. Only valid successors of the current file may be accepted.
 */
const file = '/etc/pve/corosync.conf'
const next = sampleCorosyncConf.replace('config_version: 3', 'config_version: 4')
const nextWith = (from: string | RegExp, to: string) => next.replace(from, to)
const member = (name: string, id: number) =>
  `  node {\n    name: ${name}\n    nodeid: ${id}\n    quorum_votes: 1\n    ring0_addr: 203.0.113.${id}\n  }\n`
const withMember = (text: string) => nextWith('nodelist {\n', `nodelist {\n${text}`)
const without = (text: string, name: string) =>
  text.replace(new RegExp(` {2}node \\{\\n {4}name: ${name}\\n[^}]*\\}\\n`), '')

let node: FakeNode
beforeEach(() => {
  node = fakeNode()
})
afterEach(() => node.remove())

const sha256 = (text: string) => createHash('sha256').update(text).digest('hex')

function send(content: string, { shell = '/bin/sh', bytes = content.length, present = sampleCorosyncConf } = {}) {
  return node.ask(`corosync-conf replace ${sha256(present)} ${bytes}`, { input: content, shell })
}

const attacks: Record<string, [content: string, words: RegExp]> = {
  'encryption switched off': [nextWith('secauth: on', 'secauth: off'), /may not change: totem\/secauth=/],
  'encryption left out': [nextWith('  secauth: on\n', ''), /may not change: totem\/secauth=on/],
  'encryption switched off by a later line': [
    nextWith('secauth: on\n', 'secauth: on\n  secauth: off\n'),
    /secauth=off/,
  ],
  'encryption switched off in a second section': [`${next}totem {\n  secauth: off\n}\n`, /secauth=off/],
  'no cipher': [nextWith('secauth: on\n', 'secauth: on\n  crypto_cipher: none\n'), /crypto_cipher=none/],
  'no hash': [nextWith('secauth: on\n', 'secauth: on\n  crypto_hash: none\n'), /crypto_hash=none/],
  'a transport without encryption': [nextWith('version: 2', 'version: 2\n  transport: udpu'), /transport=udpu/],
  'another cluster': [nextWith('cluster_name: house', 'cluster_name: theirs'), /may not change: totem\/cluster_name/],
  'a foreign member': [withMember(member('evil', 4)), /this is no member: evil/],
  'a foreign member in place of another': [without(withMember(member('evil', 2)), 'barn'), /no member: evil/],
  'a member with the number of another': [
    nextWith('name: barn\n    nodeid: 2', 'name: barn\n    nodeid: 9'),
    /no member/,
  ],
  'a member twice': [withMember(member('barn', 2)), /stands there twice: barn/],
  'a member with two names': [nextWith('name: barn\n', 'name: barn\n    name: evil\n'), /has name twice/],
  'a member in a second list': [`${next}nodelist {\n${member('evil', 5)}}\n`, /no member: evil/],
  'a member outside the list': [`${next}node {\n  name: evil\n}\n`, /may not change: node\/name=evil/],
  'two members at one address': [nextWith('192.0.2.2', '192.0.2.3'), /two links have the address/],
  'a member without an address': [nextWith('    ring0_addr: 192.0.2.2\n', ''), /no address: barn/],
  'one member alone': [without(without(next, 'barn'), 'cellar'), /only one member may leave/],
  'no member': [nextWith(/nodelist \{[^]*?\n\}\n/, ''), /only one member may leave/],
  'fewer votes expected': [nextWith('votequorum\n', 'votequorum\n  expected_votes: 1\n'), /quorum\/expected_votes=1/],
  'a foreign QDevice': [
    nextWith(
      'votequorum\n',
      'votequorum\n  device {\n    model: net\n    net {\n      host: 203.0.113.9\n    }\n  }\n',
    ),
    /may not change: quorum\/device/,
  ],
  'an impatient token': [nextWith('version: 2', 'version: 2\n  token: 1'), /totem\/token=1/],
  'the same version': [sampleCorosyncConf, /must be higher than 3/],
  'an older version': [nextWith('config_version: 4', 'config_version: 2'), /must be higher than 3/],
  'a version after which none is left': [nextWith('config_version: 4', 'config_version: 999999999'), /too high/],
  'a version beyond all numbers': [
    nextWith('config_version: 4', `config_version: ${'9'.repeat(40)}`),
    /one config_version/,
  ],
  'two versions': [nextWith('config_version: 4', 'config_version: 4\n  config_version: 5'), /one config_version/],
  'no version': [nextWith('  config_version: 4\n', ''), /one config_version/],
  'a brace too many': [`${next}}\n`, /braces/],
  'a brace too few': [nextWith(/\}\n$/, ''), /braces/],
  'a file that corosync would write': [`${next}logging {\n  logfile: /etc/cron.d/x\n}\n`, /a line that is not allowed/],
  'a program that it would start': [`${next}uidgid {\n  uid: 0\n}\n`, /a line that is not allowed/],
  'a byte that is no text': [nextWith('house', 'hou\0se'), /a line that is not allowed/],
  'a carriage return': [nextWith('house\n', 'house\r\n'), /a line that is not allowed/],
  'blank lines only': ['\n\n\n', /one config_version/],
}

const local = '/etc/corosync/corosync.conf'
const sendLocal = (content: string, present = node.read(local), shell = '/bin/sh') =>
  node.ask(`corosync-conf replace-local ${sha256(present)} ${content.length}`, { input: content, shell })

describe.each(['/bin/sh', '/bin/bash'])('under %s', (shell) => {
  test.each(Object.entries(attacks))('corosync’s own file is not replaced: %s', (_, [content, message]) => {
    node.write('/etc/pve/.members', renderMembersFile({ attic: true, barn: false }, false))
    const { status, err } = sendLocal(content, sampleCorosyncConf, shell)
    expect(err).toMatch(message)
    expect(status).toBe(1)
    expect(node.read(local)).toBe(sampleCorosyncConf)
  })

  test.each(Object.entries(attacks))('the file is not replaced: %s', (_, [content, message]) => {
    const { status, err } = send(content, { shell })
    expect(err).toMatch(message)
    expect(status).toBe(1)
    expect(node.read(file)).toBe(sampleCorosyncConf)
    expect(node.has(`${file}.new`)).toBe(false)
  })
})

test('the file is not replaced by text that is truncated, empty, huge or from another file', () => {
  expect(send(next.slice(0, -20), { bytes: next.length }).status).toBe(1)
  expect(send('').status).toBe(126)
  expect(send(`${next}${'#\n'.repeat(20_000)}`).status).toBe(126)
  expect(send(next, { present: next }).err).toContain('changed meanwhile')
  expect(node.read(file)).toBe(sampleCorosyncConf)
})

test('a node never removes itself from its own cluster', () => {
  const own = sampleCorosyncConf.replace('name: attic', `name: ${hostname()}`)
  node.write(file, own)
  const left = without(own, hostname()).replace('config_version: 3', 'config_version: 4')
  expect(send(left, { present: own }).err).toContain('this very node may not leave')
  expect(node.read(file)).toBe(own)
})

describe('corosync’s own file', () => {
  const broken = sampleCorosyncConf.replace('nodelist {', 'nodelist')
  const newer = (version: number) => sampleCorosyncConf.replace('config_version: 3', `config_version: ${version}`)

  test('is written by the cluster file system while there is quorum', () => {
    expect(sendLocal(next).err).toContain('this node has quorum')
    expect(node.read(local)).toBe(sampleCorosyncConf)
  })

  test('can be repaired from any remaining version, also without the cluster file system', () => {
    rmSync(`${node.root}/etc/pve`, { recursive: true })
    node.write(local, broken)
    expect(sendLocal(next).err).toContain('its braces do not match')
    node.write(`${local}.bak`, sampleCorosyncConf)
    expect(sendLocal(next)).toMatchObject({ status: 0, err: '' })
    expect([node.read(local), node.read(`${local}.bak`)]).toEqual([next, broken])
    expect(statSync(`${node.root}${local}`).mode & 0o777).toBe(0o644)
  })

  test('is written again if it is missing, but never from nothing', () => {
    node.write('/etc/pve/.members', '')
    rmSync(`${node.root}${local}`)
    const write = () => node.ask(`corosync-conf replace-local none ${next.length}`, { input: next })
    expect(write()).toMatchObject({ status: 0, err: '' })
    expect(write().err).toContain('changed meanwhile')
    for (const file of [local, '/etc/pve/corosync.conf']) rmSync(`${node.root}${file}`)
    expect(write().err).toContain('no corosync.conf to compare it with')
  })

  test('gets a higher version than every remaining file', () => {
    node.write('/etc/pve/.members', '')
    node.write('/etc/pve/corosync.conf.bak', newer(7))
    expect(sendLocal(newer(7)).err).toContain('must be higher than 7')
    expect(sendLocal(newer(999)).err).toContain('too high')
    expect(sendLocal(newer(8)).status).toBe(0)
  })
})
