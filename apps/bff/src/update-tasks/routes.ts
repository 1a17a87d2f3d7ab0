import type { FastifyRequest } from 'fastify'
import type { UpdateTaskService } from './service.ts'
import { signedInActor, type RequestAuth } from '../http/routes/auth.ts'
import type { Handlers } from '../http/routes/register-handlers.ts'

type Deps = { requestAuth: RequestAuth; updateTasks: UpdateTaskService }

export function updateTaskHandlers({
  requestAuth,
  updateTasks,
}: Deps): Pick<Handlers, 'readUpdateTasks' | 'finishUpdate'> {
  const adminOf = (request: FastifyRequest, cluster: string) => {
    requestAuth.requireSettings(request, cluster)
    return signedInActor(requestAuth, request, cluster)
  }
  return {
    readUpdateTasks: ({ params }, { request }) => updateTasks.read(adminOf(request, params.cluster)),
    finishUpdate: ({ params }, { request }) => updateTasks.finish(adminOf(request, params.cluster)),
  }
}
