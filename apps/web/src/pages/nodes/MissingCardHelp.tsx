import { useClusterId } from '../../cluster/index.ts'
import { useAfterChanges } from '../../inline-run/index.ts'
import { useT } from '../../messages/index.ts'
import { confirmRun } from '../../runs/index.ts'
import { Button, CodeLine, Disclosure } from '../../ui/index.ts'

/** For a network card that is plugged in, but not in PVE's list. */
export function MissingCardHelp({ node, onRescanned }: { node: string; onRescanned: () => void }) {
  const t = useT()
  const cluster = useClusterId()
  useAfterChanges(['network'], onRescanned)
  const rescan = () => confirmRun(cluster, { runbook: 'network-rescan', input: { node } }, t('node:cardRescan'))
  return (
    <Disclosure summary={t('node:cardMissing')}>
      <div className="grid max-w-[74ch] grid-cols-1 justify-items-start gap-2 text-sm text-ink-2">
        <p>{t('node:cardMissingWhy')}</p>
        <Button onClick={rescan}>{t('node:cardRescan')}</Button>
        <p className="pt-2">{t('node:cardStillMissing')}</p>
        <CodeLine command="lsusb; ip -br link" />
      </div>
    </Disclosure>
  )
}
