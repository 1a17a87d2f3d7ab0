import { z } from 'zod'
import type { Draft, DraftRow, Upload } from '../index.ts'
import { cluster, nothing, reply, type Routes } from './fields.ts'

/** Created by the browser, so that saving twice creates only one draft. */
const draftParams = cluster.extend({ draft: z.string().regex(/^[A-Za-z0-9]{16,64}$/) })
const uploadParams = cluster.extend({ upload: z.string().regex(/^[0-9a-f]{24}$/) })

/** Incomplete forms, and uploads to a storage. */
export const forms = {
  listDrafts: { params: cluster, response: reply<DraftRow[]>() },
  readDraft: { params: draftParams, response: reply<Draft>() },
  saveDraft: {
    params: draftParams,
    body: z.object({
      runbook: z.string().max(60),
      version: z.number().int().min(0),
      typed: z.record(
        z.string().max(60),
        z.union([z.string().max(32_000), z.boolean(), z.array(z.string().max(200)).max(1000)]),
      ),
    }),
    response: reply<{ version: number }>(),
  },
  removeDraft: { params: draftParams, response: nothing },
  announceUpload: {
    params: cluster,
    body: z.object({
      node: z.string().max(63),
      storage: z.string().max(400),
      content: z.enum(['iso', 'vztmpl', 'import']),
      name: z.string().min(1).max(1000),
      bytes: z.number().int().min(1).max(Number.MAX_SAFE_INTEGER),
      sha256: z
        .string()
        .regex(/^[0-9a-f]{64}$/)
        .optional(),
    }),
    response: reply<Upload>(),
  },
  sendFile: { params: uploadParams, response: reply<Upload>() },
  readUpload: { params: uploadParams, response: reply<Upload>() },
  cancelUpload: { params: uploadParams, response: reply<Upload>() },
} as const satisfies Routes
