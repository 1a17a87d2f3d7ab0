import type { SavedSettings } from '@steward/pve-format'
import { expect, test } from 'vitest'
import type { SavedSettingsStore } from '../../data/store/tables/saved-settings.ts'
import { readCompletedCopy } from './secrets.ts'

const path = '/etc/pve/qemu-server/100.conf'
const fileOf = (password: string, id = 1) =>
  `cipassword: ${password}\nmeta: ctime=${id}\nname: web${id}\nnet0: virtio=BC:24:11:00:00:0${id}\nsmbios1: uuid=${id}\n`

/** The files are those of one guest, newest first. */
function storeOf(...files: string[]): SavedSettingsStore {
  const copies = files.map((file, index) => ({
    installation: 'first',
    savedAt: -index,
    guests: [{ kind: 'qemu', vmid: 100 }],
    files: { [path]: file },
  }))
  return Object({
    list: async () => copies,
    newest: async (_: string, { savedAt }: Partial<SavedSettings>) =>
      copies.find((copy) => (savedAt ?? copy.savedAt) === copy.savedAt),
  })
}

test.each([
  ['the last true value', [fileOf('<redacted>'), fileOf('newer'), fileOf('older')], fileOf('newer')],
  ['no value of a former guest with its VMID', [fileOf('other', 2)], fileOf('<redacted>')],
])('a copy that was saved with the placeholder gets %s', async (_, older, expected) => {
  const saved = await readCompletedCopy(storeOf(fileOf('<redacted>'), ...older), 'attic', 'first')
  expect(saved?.files[path]).toBe(expected)
})
