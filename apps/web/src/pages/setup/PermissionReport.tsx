import type { FeatureCheck, PermissionCheck } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { CodeLine, Entry, Entries, type StatusIconName, Notice, StatusLabel, type Tone } from '../../ui/index.ts'

const drawn = {
  on: { mark: 'ok', tone: 'plain' },
  partly: { mark: 'notice', tone: 'notice' },
  off: { mark: 'off', tone: 'plain' },
} as const satisfies Record<FeatureCheck['state'], { mark: StatusIconName; tone: Tone }>

/** For each feature: whether it is on, partly on or off, the missing permissions, and the commands that grant them. */
export function PermissionReport({ check }: { check: PermissionCheck }) {
  const t = useT()
  const nothingMissing = check.features.every(({ state }) => state === 'on')
  return (
    <div className="grid content-start gap-4">
      {check.separatedWithoutAcl && (
        <Notice tone="warn">
          <b>{t('permissions:separatedTitle')}</b>
          <p>{t('permissions:separated')}</p>
        </Notice>
      )}
      {nothingMissing && !check.separatedWithoutAcl && (
        <p className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
          {t('permissions:allOn')}
        </p>
      )}
      <Entries>
        {eachOnce(check.features).map((feature) => (
          <Feature key={feature.feature} feature={feature} />
        ))}
      </Entries>
    </div>
  )
}

/** Removes duplicate commands: two features may need the same role, which can be added only once. */
function eachOnce(features: readonly FeatureCheck[]): FeatureCheck[] {
  const seen = new Set<string>()
  return features.map((feature) => {
    const commands = feature.commands.filter((command) => !seen.has(command))
    for (const command of commands) seen.add(command)
    return { ...feature, commands }
  })
}

function Feature({ feature: { feature, state, needs, commands } }: { feature: FeatureCheck }) {
  const t = useT()
  return (
    <Entry
      aside={<StatusLabel {...drawn[state]}>{t(`permissions:state-${state}`)}</StatusLabel>}
      {...(commands.length > 0 && { below: <Commands commands={commands} /> })}
    >
      <p className="font-medium">{t(`permissions:${feature}`)}</p>
      <p className="text-sm text-ink-2">{t(`permissions:about-${feature}`)}</p>
      {needs
        .filter(({ granted }) => !granted)
        .map(({ path, privilege }) => (
          <p key={`${path} ${privilege}`} className="text-sm">
            {t('permissions:missing', { privilege, path })}
          </p>
        ))}
    </Entry>
  )
}

function Commands({ commands }: { commands: readonly string[] }) {
  const t = useT()
  return (
    <>
      <p className="text-sm text-ink-2">{t('permissions:grant')}</p>
      {commands.map((command) => (
        <CodeLine key={command} command={command} />
      ))}
      {commands.some((command) => command.startsWith('pveum role add')) && (
        <p className="text-sm text-ink-3">{t('permissions:grantRole')}</p>
      )}
    </>
  )
}
