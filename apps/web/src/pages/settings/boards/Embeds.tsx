import { type Board, boardKeyHeader, type BoardEmbed, boardSummaryPath } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Link } from '@tanstack/react-router'
import { api, absoluteUrlOf, invalidate, apiQuery, usePublicUrl, useSubmit } from '../../../api/index.ts'
import { FormError, Form } from '../../../cluster/index.ts'
import { formatDateTime } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import {
  cleanText,
  CodeBlock,
  Entries,
  Entry,
  IconButton,
  UntrustedText,
  Section,
  StatusLabel,
  TextField,
} from '../../../ui/index.ts'
import { paths } from '../../../routes/index.ts'

type Made = BoardEmbed & { key: string }

/** The board inside other pages: each has its own address, which can be revoked. */
export function Embeds({ board: { id } }: { board: Board }) {
  const { t, locale } = useLocale()
  const { data = [] } = useQuery(apiQuery('listEmbeds', { params: { board: id } }))
  const [made, setMade] = useState<Made | null>(null)
  const remove = useSubmit(async (embed: string) => {
    await api.removeEmbed({ params: { board: id, embed } })
    setMade((before) => (before?.id === embed ? null : before))
    await invalidate('listEmbeds')
  })
  return (
    <Section label={t('boards:embeds')}>
      <div className="grid max-w-160 gap-4">
        <p className="text-sm text-ink-2">{t('boards:embedsLead')}</p>
        {data.length > 0 && (
          <Entries>
            {data.map((embed) => (
              <Entry
                key={embed.id}
                aside={
                  <IconButton
                    icon="x"
                    label={t('boards:embedRemove', { name: cleanText(embed.name, 60).plain })}
                    onClick={() => remove.run(embed.id)}
                  />
                }
              >
                <p className="font-medium">
                  <UntrustedText text={embed.name} max={60} />
                </p>
                <p className="text-sm wrap-anywhere text-ink-2">
                  {embed.origins.join(' ')} ·{' '}
                  {embed.lastSeenAt === null ? t('boards:embedNever') : formatDateTime(embed.lastSeenAt, locale)}
                </p>
                {embed.isPaused && (
                  <Link className="link text-sm" {...paths.ownBackup()}>
                    {t('boards:embedPaused')}
                  </Link>
                )}
                {made?.id === embed.id && <Addresses embed={made} />}
              </Entry>
            ))}
          </Entries>
        )}
        <FormError error={remove.error} />
        <AddEmbed board={id} onMade={setMade} />
      </div>
    </Section>
  )
}

/** An embed's two URLs: one for a frame that shows the board, and one for pages that request its data. */
function Addresses({ embed: { id, key } }: { embed: Made }) {
  const t = useT()
  const own = usePublicUrl()
  const address = own ?? absoluteUrlOf('')
  const none = 'remap: [{ value: "", to: "–" }]'
  const widget = [
    'widget:',
    '  type: customapi',
    `  url: ${address}${boardSummaryPath(id)}`,
    '  headers:',
    `    ${boardKeyHeader}: "${key}"`,
    '  mappings:',
    `    - { field: works, label: "${t('boards:embedWorks')}" }`,
    `    - { field: broken, label: "${t('boards:embedBroken')}", ${none} }`,
    `    - { field: unknown, label: "${t('boards:embedUnknown')}", ${none} }`,
  ].join('\n')
  return (
    <div className="grid gap-2 pt-2 text-sm">
      <p>{t('boards:embedOnce')}</p>
      {own === null && (
        <StatusLabel mark="warn" wrap>
          {t('boards:embedHere')}
        </StatusLabel>
      )}
      <p className="font-medium">{t('boards:embedFrame')}</p>
      <CodeBlock label={t('boards:embedFrame')} text={`${address}/embed/${id}#${key}`} />
      <p className="font-medium">{t('boards:embedWidget')}</p>
      <CodeBlock label={t('boards:embedWidget')} text={widget} />
    </div>
  )
}

function AddEmbed({ board, onMade }: { board: string; onMade: (made: Made) => void }) {
  const t = useT()
  const [name, setName] = useState('')
  const [typed, setTyped] = useState('')
  const [odd, setOdd] = useState<string | null>(null)
  const submit = useSubmit(async (origins: string[]) => {
    const body = { name: name.trim() === '' ? t('boards:embedFirst') : name, origins }
    onMade(await api.createEmbed({ params: { board }, body }))
    setName('')
    setTyped('')
    await invalidate('listEmbeds')
  })
  const run = () => {
    const places = typed.split(/[\s,]+/).filter(Boolean)
    // Users copy the whole address of their dashboard.
    const origins = places.map((text) => URL.parse(text)?.origin ?? '')
    const wrong = places.find((_, at) => !/^https?:/.test(origins[at] ?? ''))
    setOdd(wrong === undefined ? null : t('boards:embedOdd', { text: cleanText(wrong, 60).plain }))
    if (wrong === undefined) submit.run([...new Set(origins)])
  }
  return (
    <Form submit={{ ...submit, run }} action={t('boards:embedCreate')} variant="plain">
      <TextField
        label={t('boards:embedName')}
        placeholder={t('boards:embedFirst')}
        maxLength={60}
        value={name}
        onChange={(event) => setName(event.target.value)}
      />
      <TextField
        label={t('boards:embedOrigins')}
        hint={t('boards:embedOriginsWhy')}
        error={odd}
        mono
        required
        placeholder="http://homeassistant.local:8123"
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
    </Form>
  )
}
