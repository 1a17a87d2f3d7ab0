/** Rows for the checks that many runbooks share. Each runbook lists them, because each could forget to call them. */
import type { RunMessageKey } from '../say.ts'
import { managed } from './samples.ts'
import type { Row } from './tables.ts'

export const noQuorum: Row = ['quorum is lost', { quorate: false }, 'check.quorum-lost']
export const noGuest: Row = ['the guest does not exist', { guest: null }, 'check.guest-missing']
export const locked: Row = ['the guest is locked', { guest: { lock: 'backup' } }, 'check.lock']
export const lockFileHeld: Row = [
  'a process holds the lock file',
  { 'guest.lockFile': { state: 'held', pid: 7, command: 'qm' } },
  'check.lock-file-held',
]
export const guestRows: Row[] = [noGuest, noQuorum, locked, lockFileHeld]

export const frozen: Row = ['QEMU does not respond', { guest: { qemuAnswers: false } }, 'power.frozen']
export const isTemplate: Row = ['the guest is a template', { guest: { template: true } }, 'check.template']
export const isContainer: Row = ['the guest is a container', { guest: { kind: 'lxc' } }, 'power.not-for-containers']
export const isProtected: Row = ['the guest is protected', { config: { protection: '1' } }, 'hardware.protected']
export const haError: Row = ['HA has given up on the guest', { guest: managed('error') }, 'check.ha-error']
export const nodeOffline: Row = ['the node is offline', { alder: { online: false } }, 'node-power.away']
export const poolFull: Row = ['the thin pool is nearly full', { fast: { filled: 0.96 } }, 'safety.pool-full']
export const configEdited: Row = ['the configuration is edited', { config: { cores: '3' } }, 'config.changed']

export const guestLeft: Row[] = [
  ['the guest is removed', { guest: null }, 'power.gone'],
  ['the guest moves', { guest: { node: 'cedar' } }, 'power.moved'],
]

export const storageRows = (storage: 'local' | 'fast' | 'nas'): Row[] => [
  [`storage ${storage} does not exist`, { [storage]: null }, 'template.no-storage'],
  [`storage ${storage} is inactive`, { [storage]: { active: false } }, 'template.storage-away'],
]

/** The chosen storage is enabled for the disks of the other type of guest. */
export const takesOnly = (storage: 'fast' | 'nas', content: 'images' | 'rootdir'): Row => [
  `storage ${storage} only takes ${content}`,
  { input: { storage }, [storage]: { content: [content] } },
  'migrate.no-content',
]

export const vmidTaken = (key: RunMessageKey): Row => ['another guest has the VMID', { other: {} }, key]

/** For a step that deletes disks; `key` names a disk that another guest uses. */
export const diskDeletionRows = (key: RunMessageKey): Row[] => [
  ['quorum is unknown', { quorate: null }, 'delete.no-quorum'],
  ['quorum was lost after the last poll', { 'cluster.quorate': (_, options) => !options?.fresh }, 'delete.no-quorum'],
  [
    'another guest uses the disk',
    { 'storage.usersOf': (volid) => (/^\w+:(?:vm|subvol)-/.test(volid) ? [101, 102, 103] : []) },
    key,
  ],
]
