import type { ReleaseCheck } from '@steward/contracts'
import { useState } from 'react'
import { api, invalidate, useNow, useSubmit } from '../../api/index.ts'
import { Form } from '../../cluster/index.ts'
import { formatDay, formatDateTime } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { CheckField, StatusIcon, UntrustedText, Section, TextField } from '../../ui/index.ts'

/** The settings of the update check, which is off until it is switched on here. */
export function ReleaseSection({ news }: { news: ReleaseCheck }) {
  const t = useT()
  const [feed, setFeed] = useState({ isOn: news.isOn, url: news.url, isPrivate: news.isPrivate })
  const save = useSubmit(async () => {
    await api.saveReleaseFeed({ body: feed })
    await invalidate('readAbout')
  })
  return (
    <Section label={t('about:releases')}>
      <Form submit={save} action={t('about:releasesSave')} variant="plain" width="wide">
        {news.isOn && news.askedAt !== null && <Newest news={news} askedAt={news.askedAt} />}
        <CheckField
          label={t('about:releasesOn')}
          checked={feed.isOn}
          onChange={(event) => setFeed({ ...feed, isOn: event.target.checked })}
        />
        <TextField
          label={t('about:releasesUrl')}
          hint={t('about:releasesHint')}
          type="url"
          required={feed.isOn}
          maxLength={500}
          value={feed.url}
          onChange={(event) => setFeed({ ...feed, url: event.target.value })}
        />
        <CheckField
          label={t('about:releasesPrivate')}
          checked={feed.isPrivate}
          onChange={(event) => setFeed({ ...feed, isPrivate: event.target.checked })}
        />
      </Form>
    </Section>
  )
}

function Newest({ news: { newest, isNewer, trouble }, askedAt }: { news: ReleaseCheck; askedAt: number }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const checked = t('about:releasesAsked', { time: formatDateTime(askedAt, locale, now) })
  return (
    <div className="grid gap-1" role="status">
      {trouble && (
        <p className="flex gap-1.75 *:[svg]:mt-[0.25em]">
          <StatusIcon name="unknown" />
          <span>
            {t(trouble.answer === null ? 'about:releasesNone' : 'about:releasesFailed')}{' '}
            {trouble.answer !== null && <UntrustedText text={trouble.answer} max={200} mono />}
            {trouble.isPrivate && <span className="block">{t('allowPrivate')}</span>}
          </span>
        </p>
      )}
      {newest && (
        <p className="flex gap-1.75 *:[svg]:mt-[0.25em]">
          <StatusIcon name={isNewer ? 'notice' : 'ok'} />
          <span>
            {t(isNewer ? 'about:releasesNewer' : 'about:releasesCurrent', { version: newest.version })}{' '}
            {isNewer && newest.publishedAt !== null && (
              <span className="text-ink-2">{formatDay(newest.publishedAt, locale, now)} </span>
            )}
            {isNewer && newest.url !== null && (
              <a className="link" href={newest.url} target="_blank" rel="noreferrer">
                {t('about:releasesOpen')}
              </a>
            )}
          </span>
        </p>
      )}
      <p className="text-sm text-ink-2">{checked}</p>
    </div>
  )
}
