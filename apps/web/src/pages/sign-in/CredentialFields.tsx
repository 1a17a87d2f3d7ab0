import { useT } from '../../messages/index.ts'
import { SelectField, TextField } from '../../ui/index.ts'
import { splitUser } from './split-user.ts'
import { useRealms } from './use-realms.ts'

export type Credentials = { username: string; realm: string | null; password: string }

type Props = { cluster: string; value: Credentials; onChange: (value: Credentials) => void }

/** The realm that the form means: the chosen one, or PVE's default as long as none was chosen. */
function useChosenRealm(cluster: string, chosen: string | null): string {
  const { first } = useRealms(cluster)
  return chosen ?? first
}

/** The user and realm to send for what was typed. */
export function useTypedUser(cluster: string, { username, realm }: Credentials): ReturnType<typeof splitUser> {
  const names = useRealms(cluster).realms.map((candidate) => candidate.realm)
  return splitUser(username, useChosenRealm(cluster, realm), names)
}

/** User name, password and realm, as in PVE. */
export function CredentialFields({ cluster, value, onChange }: Props) {
  const t = useT()
  const { realms, unread } = useRealms(cluster)
  const realm = useChosenRealm(cluster, value.realm)
  const nameOf = (row: (typeof realms)[number]) => row.comment ?? row.realm
  return (
    <>
      <TextField
        label={t('session:user')}
        hint={t('session:userHint')}
        name="username"
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        required
        value={value.username}
        onChange={(event) => onChange({ ...value, username: event.target.value })}
      />
      <TextField
        label={t('session:password')}
        name="password"
        type="password"
        autoComplete="current-password"
        required
        value={value.password}
        onChange={(event) => onChange({ ...value, password: event.target.value })}
      />
      <SelectField
        label={t('session:realm')}
        value={realm}
        {...(unread ? { hint: t('session:realmsUnread') } : {})}
        onChange={(event) => onChange({ ...value, realm: event.target.value })}
      >
        {realms.map((row) => (
          <option key={row.realm} value={row.realm}>
            {row.isDefault ? t('session:realmDefault', { name: nameOf(row) }) : nameOf(row)}
          </option>
        ))}
      </SelectField>
    </>
  )
}
