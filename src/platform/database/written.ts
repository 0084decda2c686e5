/**
 * The parameter of a function that lists the columns of an entity by hand. Any other column of the entity is a type error,
 * also in a spread, a variable or a whole entity, where `Pick` would accept and lose it. Name only what the statement writes.
 */
export type Written<Entity, Given extends keyof Entity, Optional extends keyof Entity = never> = Pick<Entity, Given> &
  Partial<Pick<Entity, Optional>> & {
    readonly [Column in Exclude<keyof Entity, Given | Optional>]?: AddColumnToWrittenAndItsStatement;
  };

/** No value has this type. Its name is the advice in the type error. */
interface AddColumnToWrittenAndItsStatement {
  readonly isWritten: never;
}
