import type { BoardNotice } from '@steward/contracts'
import { fromDateField, toDateField } from '../../../format/index.ts'
import { useT } from '../../../messages/index.ts'
import { Button, Entries, Entry, IconButton, TextField } from '../../../ui/index.ts'

const maxNotices = 5

type Props = { notices: readonly BoardNotice[]; onChange: (notices: BoardNotice[]) => void }

/** Announcements for the household with their times. They disappear when their time is over. */
export function NoticeList({ notices, onChange }: Props) {
  const t = useT()
  const change = (at: number, patch: Partial<BoardNotice>) =>
    onChange(notices.map((notice, index) => (index === at ? { ...notice, ...patch } : notice)))
  return (
    <div className="grid gap-4">
      {notices.length > 0 && (
        <Entries>
          {notices.map((notice, at) => (
            // oxlint-disable-next-line react/no-array-index-key -- they have nothing else that stays while they are typed
            <Entry key={at}>
              <div className="grid max-w-160 grid-cols-[minmax(0,1fr)_auto] items-end gap-3">
                <TextField
                  label={t('boards:notice')}
                  hint={t('boards:noticeWhy')}
                  value={notice.text}
                  maxLength={300}
                  onChange={(event) => change(at, { text: event.target.value })}
                />
                <IconButton
                  icon="x"
                  label={t('boards:removeNotice')}
                  onClick={() => onChange(notices.filter((candidate) => candidate !== notice))}
                />
                <div className="grid grid-cols-2 gap-3 max-sm:grid-cols-1">
                  <TextField
                    label={t('boards:from')}
                    type="datetime-local"
                    value={toDateField(notice.from)}
                    onChange={(event) => change(at, { from: fromDateField(event.target.value) })}
                  />
                  <TextField
                    label={t('boards:until')}
                    type="datetime-local"
                    min={toDateField(notice.from)}
                    value={toDateField(notice.until)}
                    onChange={(event) => change(at, { until: fromDateField(event.target.value) })}
                  />
                </div>
              </div>
            </Entry>
          ))}
        </Entries>
      )}
      {notices.length < maxNotices && (
        <div>
          <Button icon="plus" onClick={() => onChange([...notices, { text: '', from: null, until: null }])}>
            {t('boards:addNotice')}
          </Button>
        </div>
      )}
    </div>
  )
}
