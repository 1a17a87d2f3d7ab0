import type { DraftRow, RunbookId } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { api, invalidate, apiQuery } from '../api/index.ts'
import { useClusterId, useGuests } from '../cluster/index.ts'
import { formatDateTime } from '../format/index.ts'
import { useLocale } from '../messages/index.ts'
import { Button, Notice, UntrustedText } from '../ui/index.ts'

type Props = { runbook: RunbookId; guest: string | undefined; onOpen: (id: string) => void }

/** Unfinished drafts of this form, from all of the user's devices. */
export function DraftList({ runbook, guest, onOpen }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const names = new Map(useGuests().rows.map(({ id, name }) => [id, name]))
  const { data = [] } = useQuery({ ...apiQuery('listDrafts', { params: { cluster } }), retry: false })
  const own = data.filter((draft) => draft.runbook === runbook && (guest === undefined || draft.guest === guest))
  const remove = async ({ id }: DraftRow) => {
    await api.removeDraft({ params: { cluster, draft: id } })
    await invalidate('listDrafts')
  }
  if (own.length === 0) return null
  return (
    <div className="pb-4">
      <Notice>
        <p className="font-medium">{t('run:drafts')}</p>
        <ul className="m-0 flex list-none flex-col gap-2 p-0">
          {own.map((draft) => (
            <li key={draft.id} className="flex flex-wrap items-center gap-3">
              <span>
                {draft.name !== null && (
                  <>
                    <b className="font-medium">
                      <UntrustedText text={draft.name} max={63} />
                    </b>
                    {' · '}
                  </>
                )}
                {draft.guest !== null && guest === undefined && (
                  <>
                    <UntrustedText text={names.get(draft.guest) ?? draft.guest} max={63} />{' '}
                  </>
                )}
                {formatDateTime(draft.savedAt, locale)}
              </span>
              <Button size="small" onClick={() => onOpen(draft.id)}>
                {t('run:draftOpen')}
              </Button>
              <Button size="small" variant="quiet" onClick={() => void remove(draft)}>
                {t('run:draftRemove')}
              </Button>
            </li>
          ))}
        </ul>
      </Notice>
    </div>
  )
}
