import { useQuery } from '@tanstack/react-query'
import { api, apiQuery, useSession, useSubmit } from '../api/index.ts'
import { FormError } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { Button, CodeLine, saveAs } from '../ui/index.ts'
import { demoCommand } from './demo-command.ts'

const fileName = 'steward-world.json'

/** Downloads an anonymised copy of a cluster, as a file for the demo. */
export function ClusterCopyDownload({ cluster, name }: { cluster: string; name?: string }) {
  const t = useT()
  const make = useSubmit(async () => {
    const file = await api.readWorld({ params: { cluster } })
    saveAs(fileName, `${JSON.stringify(file, null, 2)}\n`)
  })
  return (
    <div className="grid justify-items-start gap-2">
      <Button wrap busy={make.busy} onClick={() => make.run()}>
        {name === undefined ? t('copy:make') : t('copy:makeOf', { name })}
      </Button>
      {make.error?.code === 'pve-refused' ? (
        <p role="alert" className="text-sm text-critical">
          {t('copy:right')}
        </p>
      ) : (
        <FormError error={make.error} />
      )}
    </div>
  )
}

/** The command that opens the downloaded copy in the demo. */
export function ClusterCopyCommand() {
  const t = useT()
  const session = useSession()?.session
  const { data } = useQuery({ ...apiQuery('readAbout'), enabled: session?.mode === 'signed-in' && session.admin })
  const { lead, command } = demoCommand(data?.installation.kind ?? null, fileName)
  return (
    <div className="w-full">
      <p className="text-sm">{t(lead)}</p>
      <CodeLine command={command} />
    </div>
  )
}
