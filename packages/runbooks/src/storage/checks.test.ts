import { ExternalError } from '../external-client.ts'
import { noQuorum, storageRows } from '../testing/rows.ts'
import { backup, file, gib } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testChecks, testGuard, testUndoGuard, type Row } from '../testing/tables.ts'

const allow: Situation = { input: { node: 'alder', storage: 'local', content: 'snippets' } }
const noFiles: Row = ['the storage holds no files', { input: { storage: 'fast' } }, 'storage.no-files']

testChecks('storage-content', allow, [
  noQuorum,
  noFiles,
  ['the storage does not exist', { local: null }, 'template.no-storage'],
])

testGuard('storage-content', 'content-snippets', allow, [
  ['the content types are edited', { local: { content: ['iso'] } }, 'storage.content-changed'],
])

const orphan = 'fast:vm-102-disk-0'
const deletion: Situation = {
  input: { node: 'alder', volid: orphan },
  files: [backup(19, { volid: orphan, vmid: 102 })],
}
const inUse = (used: string): Row => [
  'a guest uses the volume',
  { 'storage.usersOf': (volid) => (volid === used ? [101] : []) },
  'storage.in-use',
]
const owned: Row = ['a guest has the volume’s VMID', { other: {} }, 'storage.owned']

testChecks('storage-file-delete', deletion, [
  noQuorum,
  inUse(orphan),
  owned,
  ['the volume does not exist', { files: [] }, 'storage.not-downloaded'],
])

testGuard('storage-file-delete', 'remove', deletion, [inUse(orphan), owned])

const url = 'https://images.example/debian.qcow2'
const download: Situation = {
  input: { url, content: 'import', node: 'alder', storage: 'local' },
  'outside.find': { url, bytes: gib, via: [] },
  'outside.start': new Uint8Array(),
}
const page = Uint8Array.from('<!doctype html><html></html>', (letter) => letter.charCodeAt(0))

const unreachable = () => {
  throw new ExternalError('unreachable', 'images.example', 'no route')
}

testChecks('storage-download', download, [
  noQuorum,
  noFiles,
  ...storageRows('local'),
  ['the server cannot be reached', { 'outside.find': unreachable }, 'outside.unreachable'],
  ['the address is a web page', { 'outside.start': page }, 'storage.is-page'],
  ['the name does not suit the content type', { input: { content: 'iso' } }, 'upload.name-iso'],
  ['the file exists', { files: [file('local:import/debian.qcow2')] }, 'upload.there'],
  ['PVE is too old for disk images', { alder: { version: '8.3.0' } }, 'template.too-old'],
  ['the file does not fit', { local: { free: gib - 1 } }, 'template.full'],
])

testUndoGuard('storage-download', 'download', download, [inUse('local:import/debian.qcow2')])
