import { useNavigate } from '@tanstack/react-router'
import { api, basePath, useSubmit } from '../api/index.ts'
import { FormError } from '../cluster/index.ts'
import { useLocale } from '../messages/index.ts'
import { paths } from '../routes/index.ts'

/** Opens the demo's board, after doing what its owner would: create its token, and pair this browser. */
export function DemoBoardLink() {
  const { t, locale } = useLocale()
  const navigate = useNavigate()
  const open = useSubmit(async () => {
    const boards = await api.listBoards()
    const board = (boards.find((candidate) => candidate.locale === locale) ?? boards[0])?.id
    if (board === undefined) return navigate(paths.boards())
    for (const { cluster, state } of await api.listBoardAccess({ params: { board } }))
      if (state !== 'ready') await api.makeBoardAccess({ params: { board, cluster } })
    const device = await api.openBoard()
    if (device.state === 'waiting')
      await api.approveBoardDevice({ body: { code: device.code, name: t('shell:demo'), board } })
    return location.assign(`${basePath}/board`)
  })
  return (
    <>
      <button type="button" className="link-action tap ms-auto" onClick={() => !open.busy && open.run()}>
        {t('shell:demoBoard')}
      </button>
      <FormError error={open.error} />
    </>
  )
}
