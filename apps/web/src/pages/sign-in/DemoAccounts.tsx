import type { DemoInfo } from '@steward/contracts'
import { type T, useT } from '../../messages/index.ts'
import { Button, Entry, Entries } from '../../ui/index.ts'
import { splitUser } from './split-user.ts'

export type PrefilledAccount = { key: string; username: string; realm: string; password: string }

const listed = ['root@pam', 'lena@pve', 'mia@pve', 'otto@pve', 'nobody@pve', 'auditor@pve'] as const

/** The purpose of a demo account, in the user's language. Unknown accounts keep the simulator's own text. */
const noteOf = ({ username, note }: DemoInfo['accounts'][number], t: T): string => {
  const known = listed.find((name) => name === username)
  return known ? t(`session:demo-${known}`) : note
}

export function DemoAccounts({ demo, onFill }: { demo: DemoInfo; onFill: (filled: PrefilledAccount) => void }) {
  const t = useT()
  return (
    <Entries>
      {demo.accounts.map((account) => {
        const { username, realm } = splitUser(account.username, 'pve', ['pam', 'pve'])
        return (
          <Entry
            key={account.username}
            aside={
              <Button
                onClick={() => onFill({ key: account.username, username, realm, password: account.password })}
                aria-label={`${t('session:demoUse')}: ${account.username}`}
              >
                {t('session:demoUse')}
              </Button>
            }
          >
            <p className="font-medium">
              {account.username}{' '}
              <span className="font-mono text-[0.93em] wrap-anywhere text-ink-3">{account.password}</span>
            </p>
            <p className="text-sm text-ink-2">{noteOf(account, t)}</p>
            {account.totpSecret !== undefined && (
              <p className="text-sm text-ink-2">
                {t('session:demoTotp')} <code>{account.totpSecret}</code>
              </p>
            )}
            {account.recoveryCodes?.[0] !== undefined && (
              <p className="text-sm text-ink-2">
                {t('session:demoRecovery')} <code>{account.recoveryCodes[0]}</code>
              </p>
            )}
          </Entry>
        )
      })}
    </Entries>
  )
}
