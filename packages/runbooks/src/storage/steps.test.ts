import { testPermissions, testWrite } from '../testing/writes.ts'
import { plannedStep } from '../testing/tables.ts'
import { testFailureHandling, testSkipping, testWarnings } from '../testing/step-tables.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import { file, gib } from '../testing/samples.ts'
import { assert, expect, test } from 'vitest'

testWrite(
  'storage-content',
  'content-snippets',
  { input: { node: 'alder', storage: 'nas', content: 'snippets' } },
  {
    sends: 'PUT /storage/nas content=backup,images,rootdir,snippets',
    done: { nas: { content: ['backup', 'images', 'rootdir', 'snippets'] } },
    undo: 'PUT /storage/nas content=backup,images,rootdir',
    laterEdit: { nas: { content: ['backup', 'images', 'rootdir', 'snippets', 'iso'] } },
  },
)

const url = 'https://images.example/debian.qcow2'
const checksum = 'a'.repeat(64)
const image = file('local:import/debian.qcow2')
const download: Situation = {
  input: { url, checksum, content: 'import', node: 'alder', storage: 'local' },
  'outside.find': { url, bytes: gib, via: [] },
  'outside.start': new Uint8Array(),
}
testWrite('storage-download', 'download', download, {
  sends: `POST /nodes/alder/storage/local/download-url content=import filename=<name> url=${url} checksum=${checksum} checksum-algorithm=sha256`,
  done: { files: [image] },
  notDone: { 'only another file exists': { files: [file('local:import/ubuntu.qcow2')] } },
  undo: `DELETE /nodes/alder/storage/local/content/${image.volid}`,
  laterEdit: { files: [{ ...image, bytes: 1 }] },
})
testSkipping('storage-download', 'download', download, [['an unchecked file has the name', { files: [image] }, 'runs']])
testFailureHandling('storage-download', download, [['there is a checksum', {}, { download: 'undo provenByTask' }]])
testWarnings('storage-download', download, [
  ['there is no checksum', { input: { checksum: undefined } }, 'template.no-sum'],
])
testPermissions('storage-download', { ...download, may: (_, privilege) => privilege === 'Sys.Audit' }, [
  'Datastore.AllocateTemplate /storage/local',
  'Sys.AccessNetwork /nodes/alder',
])

test.each([
  ['debian.qcow2', undefined],
  ['debian-aaaaaaaa.qcow2', '/nodes/alder/storage/local/content/local%3Aimport%2Fdebian-aaaaaaaa.qcow2'],
])('the undo of a download to %s keeps the file that was there before', async (name, deleted) => {
  const situation = { ...download, files: [image], outputs: { name } }
  const step = await plannedStep('storage-download', 'download', situation)
  assert(typeof step.undo === 'object' && 'act' in step.undo)
  const act = step.undo.act((await step.capture?.(readerFor(situation))) ?? null)
  expect(act?.kind === 'pve' ? act.path : undefined).toBe(deleted)
})
