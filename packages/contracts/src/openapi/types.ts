import type { z } from 'zod'
import type { RouteAccess, RouteArea } from '../schemas/index.ts'

export type JsonSchema = z.core.JSONSchema.JSONSchema
/** Schemas by media type. */
export type ApiContent = Record<string, { schema: JsonSchema }>
export type ApiResponse = { description: string; content?: ApiContent }

export type ApiParameter = {
  name: string
  in: 'path' | 'query'
  required: boolean
  description?: string
  schema: JsonSchema
}

export type ApiOperation = {
  operationId: string
  summary: string
  description: string
  tags: [RouteArea]
  'x-access': RouteAccess
  /** The endpoint serves the web app, and may change in any release. */
  'x-internal'?: true
  security: Record<string, []>[]
  parameters: ApiParameter[]
  requestBody?: { required: true; content: ApiContent }
  responses: Record<string, ApiResponse | { $ref: string }>
}

/** The subset of OpenAPI 3.1 that Steward's document uses. */
export type OpenApiDocument = {
  openapi: string
  info: { title: string; version: string; description: string; license: { name: string; identifier: string } }
  servers: { url: string }[]
  tags: { name: RouteArea; description: string }[]
  /** Operations by path and lower-case method. */
  paths: Record<string, Record<string, ApiOperation>>
  components: {
    schemas: Record<string, JsonSchema>
    responses: Record<string, ApiResponse>
    securitySchemes: Record<string, { type: 'apiKey'; in: 'header' | 'cookie'; name: string; description: string }>
  }
}
