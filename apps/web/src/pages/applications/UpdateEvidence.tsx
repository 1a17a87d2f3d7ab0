import { formatClock } from '../../format/index.ts'
import { ResultColumn, ResultColumns, Section, StatusLabel, UntrustedText } from '../../ui/index.ts'
import { aftermathOf, evidenceOf, type UpdateStory } from './update-result.ts'

/** What went wrong in an update, and what its rollback has done. */
export function UpdateEvidence({ story }: { story: UpdateStory }) {
  const { record, t } = story
  const { lost, left, checked } = aftermathOf(story)
  return (
    <>
      <Section bare label={t('causes:evidence')}>
        <ol className="text-sm">
          {evidenceOf(story).map(({ at, mark, text, logLine }) => (
            <li
              key={text}
              className="grid grid-cols-[3.5rem_minmax(0,1fr)] items-baseline gap-x-4 border-t border-line py-2 md:grid-cols-[3.5rem_minmax(0,1fr)_minmax(0,2fr)]"
            >
              <time className="text-ink-3 tabular-nums">{formatClock(at)}</time>
              <span className={mark === 'warn' ? 'font-medium wrap-anywhere' : 'wrap-anywhere'}>
                <StatusLabel mark={mark} wrap>
                  {text}
                </StatusLabel>
              </span>
              {logLine && (
                <span className="text-xs max-md:col-start-2">
                  <UntrustedText text={logLine} max={400} mono />
                </span>
              )}
            </li>
          ))}
        </ol>
      </Section>
      {record.rollback !== null && (
        <ResultColumns>
          <ResultColumn label={t('applications:lost')} lines={lost} />
          <ResultColumn label={t('applications:notRolledBack')} lines={left} />
          <ResultColumn label={t('applications:checkedAfter')} lines={checked} />
        </ResultColumns>
      )}
    </>
  )
}
