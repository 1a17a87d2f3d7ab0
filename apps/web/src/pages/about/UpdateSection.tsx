import type { AboutInfo } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { formatDay } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { CodeLine, Disclosure, Section } from '../../ui/index.ts'
import { releaseNotes } from './release-notes.ts'

/** Shows the version, its release notes, and this installation's commands to update and downgrade. */
export function UpdateSection({ info }: { info: AboutInfo }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { version, build, committedAt, installation } = info
  const { kind, update, back } = installation
  const isDemo = update.length === 0 && kind !== 'home-assistant'
  const backWhat = t(kind === 'home-assistant' ? 'about:backWith-home-assistant' : 'about:backWhat')
  const first =
    kind === 'clone' || kind === 'npm' || kind === 'archive'
      ? t('about:endFirst')
      : kind === 'lxc'
        ? t('about:onNode')
        : null
  return (
    <Section label={t('about:updates')}>
      <div className="grid max-w-[68ch] content-start gap-5">
        <div className="grid gap-2">
          <p>
            {t('about:versionOf', { version: build === null ? version : `${version}+${build}` })}
            {committedAt !== null && <span className="text-ink-2"> {formatDay(committedAt, locale, now)}</span>}
          </p>
          {releaseNotes.map((entry, index) => (
            <Disclosure key={entry.version} summary={t('about:newIn', { version: entry.version })} open={index === 0}>
              <ul className="grid list-disc gap-1 ps-5">
                {entry.keys.map((key) => (
                  <li key={key}>{t(`about:${key}`)}</li>
                ))}
              </ul>
              {entry.steps && (
                <>
                  <h3 className="pt-2 font-semibold">{t('about:afterUpdate')}</h3>
                  <ul className="grid list-disc gap-1 ps-5">
                    {entry.steps.map((key) => (
                      <li key={key}>{t(`about:${key}`)}</li>
                    ))}
                  </ul>
                </>
              )}
            </Disclosure>
          ))}
        </div>
        {isDemo ? (
          <p>{t('about:updateDemo')}</p>
        ) : (
          <>
            <Commands
              title={t('about:updateHow')}
              lead={t(`about:updateWith-${kind}`)}
              first={kind === 'lxc' ? null : first}
              lines={update}
            />
            <Commands title={t('about:backHow')} lead={backWhat} first={first} lines={back} />
          </>
        )}
      </div>
    </Section>
  )
}

type CommandsProps = { title: string; lead: string; first: string | null; lines: readonly string[] }

function Commands({ title, lead, first, lines }: CommandsProps) {
  return (
    <div>
      <h3 className="font-semibold">{title}</h3>
      <p>{lead}</p>
      {first !== null && <p>{first}</p>}
      {lines.map((line) => (
        <CodeLine key={line} command={line} />
      ))}
    </div>
  )
}
