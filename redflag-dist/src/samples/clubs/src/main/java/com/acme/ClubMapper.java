package com.acme;

import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;

@Mapper
public interface ClubMapper {
  @Select("select likes from club where id = #{id}")
  int likes(long id);

  @Update("update club set likes = #{likes} where id = #{id}")
  void setLikes(long id, int likes);
}
