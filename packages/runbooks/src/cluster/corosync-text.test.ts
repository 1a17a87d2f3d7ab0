import { expect, test } from 'vitest'
import { editCorosync, needsEditByHand } from './corosync-text.ts'

const before = `logging {
  debug: off
  to_syslog: yes
}

nodelist {
  node {
    name: pve1
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 10.0.0.1
  }
  node {
    name: pve10
    nodeid: 2
    quorum_votes: 1
    ring0_addr: 10.0.0.10
  }
}

quorum {
  device {
    model: net
    net {
      host: 10.0.0.9
    }
    votes: 1
  }
  provider: corosync_votequorum
}

totem {
  cluster_name: lab
  config_version: 7
  interface {
    linknumber: 0
  }
  version: 2
}

`
const pve1 = { name: 'pve1', votes: 1, links: { '0': '10.0.0.1' } }
const pve10 = { name: 'pve10', votes: 1, links: { '0': '10.0.0.10' } }

test('only the version changes if nothing else was requested', () => {
  expect(editCorosync(before, [pve1, pve10])).toBe(before.replace('config_version: 7', 'config_version: 8'))
})

test('a second link is added with its addresses and its section, and removed with both', () => {
  const second = [
    { ...pve1, links: { '0': '10.0.0.1', '1': 'fd00::1' } },
    { ...pve10, votes: 2, links: { '0': '10.0.0.10', '1': 'fd00::10' } },
  ]
  const text = editCorosync(before, second) ?? ''
  expect(text).toContain('quorum_votes: 1\n    ring0_addr: 10.0.0.1\n    ring1_addr: fd00::1\n')
  expect(text).toContain('quorum_votes: 2\n    ring0_addr: 10.0.0.10\n    ring1_addr: fd00::10\n')
  expect(text).toContain('  interface {\n    linknumber: 1\n  }\n')
  expect(editCorosync(text, [pve1, pve10])).toBe(before.replace('config_version: 7', 'config_version: 9'))
})

test('a file that cannot be parsed, or that lacks the member, is not changed', () => {
  expect(editCorosync(before.replace('}\n', ''), [pve1, pve10])).toBeNull()
  expect(editCorosync(before, [{ ...pve1, name: 'pve2' }])).toBeNull()
})

test('comments after a # are kept', () => {
  const left = before.replace('nodelist {\n', 'nodelist {\n  #  node {\n  #    name: old\n  #  }\n')
  expect(editCorosync(left, [pve1, pve10])).toBe(left.replace('config_version: 7', 'config_version: 8'))
})

test('a link that is named by `ringnumber` is kept once, and removed with its addresses', () => {
  const old = `nodelist {\nnode {\nname: a\n}\n}\ntotem {\nconfig_version: 3\ninterface {\nringnumber: 0\n}\ninterface {\nringnumber: 1\n}\n}`
  const linksAfter = (links: Record<string, string>) =>
    editCorosync(old, [{ name: 'a', votes: 2, links }])?.match(/\w+number: \d/g)
  expect(linksAfter({ 0: '10.0.0.1', 1: '10.0.1.1' })).toEqual(['ringnumber: 0', 'ringnumber: 1'])
  expect(linksAfter({ 0: '10.0.0.1' })).toEqual(['ringnumber: 0'])
})

test('a file with a line that may not be written over SSH is left to a user', () => {
  expect(needsEditByHand(before)).toBe(false)
  expect(needsEditByHand(before.replace('totem {\n', 'totem {\n  rrp_mode: passive\n'))).toBe(false)
  expect(needsEditByHand(before.replace('totem {\n', 'totem {\n  keyfile: /root/key\n'))).toBe(true)
  expect(needsEditByHand(before.replace('totem {\n', 'totem {\n  # Büro\n'))).toBe(true)
})
