import type { TokenPlan } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { CodeLines, Disclosure, sanitizeInlineName } from '../../ui/index.ts'

/** What an API token may do, and how it is created. */
export function TokenDetails({ plan: { token, permissions, calls, adminCommands } }: { plan: TokenPlan }) {
  const t = useT()
  const byPrivileges = Map.groupBy(permissions, ({ privileges }) => privileges.join(', '))
  return (
    <div className="grid grid-cols-1 gap-2 text-sm">
      <p className="font-medium wrap-anywhere">
        {t('run:tokenPermissions', { token: sanitizeInlineName(token, 120) })}
      </p>
      <ul className="grid gap-1 text-ink-2 wrap-anywhere">
        {[...byPrivileges].map(([privileges, places]) => (
          <li key={privileges}>
            <code className="text-ink">{places.map(({ path }) => path).join(' ')}</code> {privileges}
          </li>
        ))}
      </ul>
      {calls.length > 0 && (
        <Disclosure summary={t('run:tokenCommands')}>
          <CodeLines commands={calls.map(({ command }) => command)} />
        </Disclosure>
      )}
      {adminCommands.length > 0 && (
        <div>
          <p>{t('run:tokenAdmin')}</p>
          <CodeLines commands={adminCommands} />
        </div>
      )}
    </div>
  )
}
