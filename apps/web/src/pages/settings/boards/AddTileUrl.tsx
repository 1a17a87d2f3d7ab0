import type { TileSubject } from '@steward/contracts'
import { useState } from 'react'
import { useT } from '../../../messages/index.ts'
import { Button, cleanText, TextField } from '../../../ui/index.ts'
import { type Address, UrlTestOutcome, useUrlTest } from './UrlTest.tsx'

/** `pages`: the confirmed web pages of the tile's guests. */
type Props = { pages: readonly Address[]; onAdd: (subject: TileSubject) => void }

export function AddTileUrl({ pages, onAdd }: Props) {
  const t = useT()
  const [typed, setTyped] = useState('')
  const test = useUrlTest((subject) => {
    onAdd(subject)
    setTyped('')
  })
  // Users type "192.168.1.20:8096".
  const url = /^https?:\/\//.test(typed.trim()) ? typed.trim() : `http://${typed.trim()}`
  return (
    <div className="grid gap-2">
      <div className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-2">
        <TextField
          ascii
          label={t('boards:url')}
          mono
          inputMode="url"
          placeholder="https://films.example.org"
          maxLength={480}
          value={typed}
          onChange={(event) => {
            setTyped(event.target.value)
            test.forget()
          }}
        />
        <Button busy={test.busy} onClick={() => typed.trim() && test.start({ url })}>
          {t('boards:urlAdd')}
        </Button>
      </div>
      {pages.map((page) => (
        <div key={page.url}>
          <Button variant="quiet" icon="plus" wrap onClick={() => test.start(page)}>
            {t('boards:urlOfGuest', { url: cleanText(page.url, 120).plain })}
          </Button>
        </div>
      ))}
      <UrlTestOutcome {...test.outcome} />
    </div>
  )
}
