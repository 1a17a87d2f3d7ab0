import { isFileBasedStorage } from '@steward/pve-format'
import * as z from 'zod'
import { block, defineRunbook, noImpact, ok } from '../define-runbook.ts'
import { choice, node, storage } from '../form/fields.ts'
import type { StorageNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { allowContentSteps, contentTypes } from './content.ts'

const Input = z.object({
  node: node(),
  storage: storage(),
  content: choice(contentTypes.map((value) => ({ value, label: `storage.kind-${value}` }))),
})
type Readings = { now: StorageNow | null; content: string[] | null; quorate: boolean | null }

/** Adds a content type to a storage. */
export const storageContent = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'storage-content',
  changes: ['storage'],
  input: Input,
  subject: ({ storage: id }) => ({ kind: 'storage', id }),
  async read({ node: at, storage: id }, pve) {
    const now = (await pve.storage.on(at)).find((other) => other.storage === id)
    return {
      now: now ? { ...now, content: [...now.content] } : null,
      content: (await pve.storage.content(id))?.toSorted() ?? null,
      quorate: await pve.cluster.quorate(at),
    }
  },
  title: ({ storage: id, content }) => say(`storage.allow-${content}`, { storage: id }),
  checks: ({ storage: id }, readings) => [
    !readings.now || readings.content === null
      ? block('storage', say('template.no-storage', { storage: id }))
      : isFileBasedStorage(readings.now.kind)
        ? ok('storage', say('storage.holds', { storage: id, kinds: readings.content.join(', ') }))
        : block('storage', say('storage.no-files', { storage: id })),
    quorateCheck(readings),
  ],
  steps: ({ storage: id, content }, { content: before }) => allowContentSteps(id, before ?? [], [content]),
  impact: () => noImpact,
  permissions: [{ privilege: 'Datastore.Allocate', on: '/storage' }],
})
