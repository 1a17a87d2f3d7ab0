import type { Board, BoardAccess, CallResult } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { api, invalidate, apiQuery, useSubmit } from '../../../api/index.ts'
import { FormError, QueryBoundary } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import {
  Button,
  cleanText,
  Disclosure,
  type StatusIconName,
  Section,
  StatusLabel,
  TextField,
  type Tone,
} from '../../../ui/index.ts'
import { PlannedCalls } from '../../setup/index.ts'

const drawn = {
  ready: { mark: 'ok', tone: 'plain' },
  missing: { mark: 'warn', tone: 'warn' },
  partly: { mark: 'warn', tone: 'warn' },
  unknown: { mark: 'unknown', tone: 'unknown' },
} as const satisfies Record<BoardAccess['state'], { mark: StatusIconName; tone: Tone }>

/** Manages the tokens with which a board starts and shuts down guests: one per cluster, with no other permissions. */
export function BoardTokenSection({ board }: { board: Board }) {
  const t = useT()
  const query = useQuery(apiQuery('listBoardAccess', { params: { board: board.id } }))
  return (
    <Section label={t('boards:access')}>
      <div className="grid gap-4">
        <p className="text-sm text-ink-2">{t('boards:accessLead')}</p>
        <QueryBoundary query={query}>
          {(all) => all.map((access) => <OneAccess key={access.cluster} board={board.id} access={access} />)}
        </QueryBoundary>
      </div>
    </Section>
  )
}

function OneAccess({ board, access: { cluster, name, state, calls } }: { board: string; access: BoardAccess }) {
  const t = useT()
  const [results, setResults] = useState<readonly CallResult[]>([])
  const [token, setToken] = useState('')
  const params = { board, cluster }
  const make = useSubmit(async () => {
    const made = await api.makeBoardAccess({ params })
    setResults(made.ok ? [] : made.results)
    if (made.ok) await invalidate('listBoardAccess')
  })
  const paste = useSubmit(async () => {
    await api.pasteBoardToken({ params, body: { token } })
    setToken('')
    await invalidate('listBoardAccess')
  })
  const shown = results.length > 0 ? results.map(({ call }) => call) : calls
  return (
    <div className="grid max-w-160 justify-items-start gap-3">
      <p className="text-sm">
        <span className="font-medium">{cleanText(name, 60).plain}</span>{' '}
        <StatusLabel {...drawn[state]}>{t(`boards:access-${state}`)}</StatusLabel>
      </p>
      {state !== 'ready' && (
        <>
          <Button variant="primary" busy={make.busy} onClick={() => make.run()}>
            {t('boards:accessMake')}
          </Button>
          <FormError error={make.error} />
          <Disclosure summary={t('boards:accessLines')} open={results.length > 0}>
            <PlannedCalls calls={shown} results={results} />
            <div className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-2">
              <TextField
                label={t('boards:token')}
                mono
                maxLength={500}
                value={token}
                onChange={(event) => setToken(event.target.value)}
              />
              <Button busy={paste.busy} onClick={() => token.trim() && paste.run()}>
                {t('boards:tokenUse')}
              </Button>
            </div>
            <FormError error={paste.error} />
          </Disclosure>
        </>
      )}
    </div>
  )
}
