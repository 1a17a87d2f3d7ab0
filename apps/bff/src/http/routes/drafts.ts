import type { FastifyRequest } from 'fastify'
import { findRunbook, formOf, isPublicKey, say, withoutSecrets } from '@steward/runbooks'
import type { DraftOwner, DraftStore } from '../../data/store/tables/drafts.ts'
import type { ChoiceStore } from '../../data/store/tables/remembered-choices.ts'
import { unixSeconds, type Clock } from '../../runtime/clock.ts'
import { AppError } from '../../runtime/app-error.ts'
import type { RequestAuth } from './auth.ts'
import type { Handlers } from './register-handlers.ts'

type Names = 'listDrafts' | 'readDraft' | 'saveDraft' | 'removeDraft' | 'readChoices' | 'changeChoices'
type Deps = { requestAuth: RequestAuth; clock: Clock; drafts: DraftStore; choices: ChoiceStore }

/** The largest draft of a wizard is a tenth of this size. */
const largest = 64 * 1024

export function draftHandlers({ requestAuth, clock, drafts, choices }: Deps): Pick<Handlers, Names> {
  const ownerOf = (request: FastifyRequest, id: string): DraftOwner => {
    const { cluster, user } = requestAuth.ticket(request, id)
    return { cluster: cluster.record.id, user }
  }
  return {
    readChoices: ({ params }, { request }) => choices.read(ownerOf(request, params.cluster)),
    changeChoices({ params, body }, { request }) {
      const owner = ownerOf(request, params.cluster)
      if (body.usedKeys?.every(isPublicKey) === false)
        throw new AppError('bad-input', 'Only public SSH keys can be saved.', {
          fields: { usedKeys: 'is no public key' },
          says: { usedKeys: say('rule.keys') },
        })
      return choices.change(owner, body)
    },
    listDrafts: ({ params }, { request }) => drafts.list(ownerOf(request, params.cluster)),
    async readDraft({ params }, { request }) {
      const draft = await drafts.find(ownerOf(request, params.cluster), params.draft)
      if (!draft)
        throw new AppError('not-found', 'There is no such draft, or it has expired.', { reason: { key: 'draft-gone' } })
      return draft
    },
    async saveDraft({ params, body }, { request }) {
      const book = findRunbook(body.runbook)
      const form = book && formOf(book)
      if (!form)
        throw new AppError('bad-input', `There is no form called "${body.runbook}".`, {
          reason: { key: 'unknown-name', params: { name: body.runbook } },
        })
      // Removes secrets on the server too, in case the browser runs another release.
      const typed = withoutSecrets(form, body.typed)
      if (JSON.stringify(typed).length > largest)
        throw new AppError('bad-input', `A draft may not exceed ${largest / 1024} KiB.`, {
          reason: { key: 'draft-too-large', params: { max: largest / 1024 } },
        })
      const guest = typeof typed['vmid'] === 'string' && typed['vmid'] !== '' ? typed['vmid'].slice(0, 20) : null
      const { version, runbook } = body
      const draft = { id: params.draft, runbook, guest, version, savedAt: unixSeconds(clock), typed }
      const saved = await drafts.save(ownerOf(request, params.cluster), draft)
      if (saved === null) throw new AppError('draft-changed', 'This draft was changed elsewhere in the meantime.')
      return { version: saved }
    },
    async removeDraft({ params }, { request }) {
      await drafts.remove(ownerOf(request, params.cluster), params.draft)
      return { ok: true }
    },
  }
}
